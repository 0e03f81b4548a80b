# Tools for files. Owners, times, the order of a folder and the size of folders differ between machines: no line shows them.
ls
ls -a conf; ls -A conf
ls -R conf
ls -r conf fruit.txt
ls -d conf conf/ *.txt
ls -S *.txt
ls -p; ls -1F conf
ls missing fruit.txt
ls -l fruit.txt | awk '{print $1, $2, $5, $9}'
ls -lh access.log numbers.txt | awk '{print $5, $9}'
ln -s fruit.txt now; ls -l now | awk '{print $1, $5, $9, $10, $11}'
touch -d '2020-01-01 10:00' a.old; touch -d '2021-01-01 10:00' b.old; ls -t *.old; ls -tr *.old
mkdir d; ls -l d | head -n 1; ls -ld d | cut -c 1-10
cp fruit.txt copy; cat copy
cp fruit.txt numbers.txt conf; ls conf
cp conf other
cp -r conf other; find other | sort
mkdir other; cp -r conf other; find other | sort
mkdir other; cp -r conf/. other/; find other | sort
mkdir other; cp -a conf/* other; ls -R other
cp fruit.txt fruit.txt
cp missing copy
cp fruit.txt no/such/place
cp fruit.txt numbers.txt top.txt
echo old > kept; cp -n fruit.txt kept; cat kept
cp -v fruit.txt copy
cp /dev/null fruit.txt; wc -c < fruit.txt
chmod 750 fruit.txt; cp fruit.txt a; chmod 666 top.txt; cp top.txt b; cp -p top.txt c; stat -c %a a b c
ln -s app.conf conf/link; cp -r conf a; cp -rL conf b; readlink a/link; readlink b/link
bash: cp -t conf fruit.txt top.txt; cp -rT conf other; ls other
mv fruit.txt moved; ls *.txt moved
mv conf settings; find settings | sort; ls conf
mv *.txt conf/; ls conf
mv missing there
mv conf conf/extra
mkdir -p a/conf/x; mv conf a
chmod 600 top.txt; mv top.txt conf/t; stat -c %a conf/t
echo old > kept; mv -n fruit.txt kept; cat kept
mv conf/extra/db.env .; ls conf
rm fruit.txt; ls *.txt
rm conf
rm -r conf; ls
rm missing
rm -f missing; rm -f
rm -rf conf/*; ls conf
rm -rf ""; ls conf
ln -s conf link; rm -r link; ls conf
rm -v fruit.txt
rmdir conf
mkdir -p a/b/c; rmdir -p a/b/c; ls -d a
mkdir a/b
mkdir conf
mkdir -p conf a/b/c; find a
mkdir -m 700 private; stat -c %a private
mkdir -p fruit.txt/inside
mkdir -pv a/b | wc -l
touch new; wc -c new; touch fruit.txt; wc -l < fruit.txt
touch -c new; ls new
touch no/such/file
touch -d @86400 a; touch -r a b; stat -c %Y b; date -u -r b +%F
ln -s conf/app.conf; cat app.conf
ln -s a now; ln -s b now
ln -s conf now; ln -sfn conf/extra now; readlink now; ls now/
ln -s conf now; readlink -f now/extra/../app.conf; realpath now
readlink fruit.txt
realpath missing; realpath no/such
find . -name '*.txt' | sort
find conf -type d | sort
find . -maxdepth 1 -type f -name 'p*' | sort
find conf -mindepth 1 -maxdepth 1 | sort
find . -iname 'FRUIT*' -o -name '*.env' | sort
find . -type f ! -name '*.txt' -not -path './conf/*' | sort
find . \( -name '*.json' -o -name '*.yaml' \) -print | sort
find . -name conf -prune -o -name '*.*v' -print
find conf -type f -exec wc -l {} \; | sort
find conf -name '*.env' -exec cat {} +
find . -name '*.txt' -exec grep -q pear {} \; -print
find . -name '*.txt' -print0 | xargs -0 ls
bash: find . -name '*.txt' -delete; ls
bash: find conf -mindepth 1 -delete; ls conf
touch void; mkdir none; find . -empty | sort
find . -type f -size -100c | sort
touch -d '2020-01-01 10:00' old; find . -mtime +7; find . -mmin -5 -name 'f*'; find old fruit.txt -newer old
chmod 755 top.txt; find . -type f -perm -100
find missing
find . -name
bash: find conf -type f -printf '%f %s %m\n' | sort
stat -c '%n %s %F %a %A' fruit.txt
stat -c %F conf; ln -s conf l; stat -c %F l; stat -L -c %F l
stat missing
du -b fruit.txt top.txt
du missing
du -a conf | cut -f 2 | sort; du -s conf | cut -f 2; du -d 1 -c . | cut -f 2
df missing
df -P . | head -n 1 | tr -s ' '
basename /a/b.txt; basename /a/b.txt .txt; basename a/b/; basename /
dirname /a/b; dirname a; dirname /a; dirname a/b/; dirname /
f=$(mktemp); stat -c %a $f; echo ${#f} | grep -c .; d=$(mktemp -d); stat -c '%a %F' $d
mktemp work.XXXXXX | wc -c; mktemp plain
sed s/apple/plum/ fruit.txt > b; diff fruit.txt b
sed 1d fruit.txt > b; echo fig >> b; diff fruit.txt b
seq 20 > a; seq 20 | sed '2d; 18s/$/x/' > b; diff -u a b | tail -n +3
printf a > a; printf 'a\n' > b; diff a b
: > a; diff -U 0 a top.txt | tail -n +3
diff -q fruit.txt top.txt; cp top.txt b; diff -s top.txt b
echo 'a  B' > a; echo 'a b' | diff -iw a -
cp -r conf new; echo x > new/more; echo y >> new/extra/db.env; diff -rq conf new
diff fruit.txt missing
cmp fruit.txt top.txt; cmp -s fruit.txt numbers.txt; echo $?; cmp top.txt top.txt
dd if=/dev/zero of=z bs=1k count=3; wc -c < z
dd if=fruit.txt bs=1 skip=5 count=5 status=none
echo XX | dd of=fruit.txt bs=1 seek=2 count=2 conv=notrunc 2>/dev/null; head -n 2 fruit.txt
dd if=/dev/urandom bs=16 count=1 2>/dev/null | wc -c
dd if=missing of=z
truncate -s 4 fruit.txt; cat fruit.txt; truncate -s 5M big; stat -c %s big; truncate -s 0 big; wc -c < big
fallocate -l 2M big; ls -lh big | awk '{print $5}'
tar cf a.tar conf; tar tf a.tar | sort
tar czf a.tgz -C conf .; mkdir out; tar xzf a.tgz -C out; diff -r conf out
tar -cf - conf | tar -xf - --strip-components=1; ls extra
bash: tar -cvf a.tar --exclude='*.env' conf | sort
tar cf a.tar fruit.txt top.txt; tar -xOf a.tar top.txt
chmod 700 top.txt; ln -s top.txt l; tar cf a.tar top.txt l; rm top.txt l; tar xf a.tar; stat -c %a top.txt; readlink l
tar cf a.tar missing
tar xf fruit.txt
gzip fruit.txt; ls fruit*; zcat fruit.txt.gz; gunzip fruit.txt.gz; ls fruit*
gzip -k -9 top.txt; ls top*; gzip -dc top.txt.gz | head -n 1; gzip top.txt
gunzip -c fruit.txt
chmod +x fruit.txt; chmod go-r,u-w top.txt; chmod a=r,g+w users.txt; stat -c %a fruit.txt top.txt users.txt
chmod -R g=u,o-rwx conf; stat -c %a conf/extra conf/app.conf; chmod -R a+X conf; stat -c %a conf conf/app.conf
bash: chmod 755 fruit.txt; chmod -x fruit.txt; stat -c %A fruit.txt
chmod 999 fruit.txt
chmod 644 missing
chown no-such-user fruit.txt
date -d @1700000000; date -u -d @1700000000 '+%F %T %j %s'
date -d '2024-02-29 12:30:00' -Iseconds; date -d @0 -R; date -d @0 -I
bash: date -d '2024-03-01 2 days ago' +%F; date -d @5 --rfc-3339=seconds; date -d @5 +%s%3N
date -d nonsense
uname; uname -s
id no-such-user
