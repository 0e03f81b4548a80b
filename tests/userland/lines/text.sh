# cat, head, tail and tee
cat conf/app.conf conf/extra/db.env
cat -n fruit.txt | tail -2
bash: printf 'a\n\n\n\nb\n' | cat -sb
printf 'a\tb \r\n' | cat -A
echo middle | cat numbers.txt - fruit.txt
cat nothing fruit.txt
cat conf
head -3 pods.txt
head -n 1 fruit.txt numbers.txt
head -n -5 fruit.txt
head -c 7 fruit.txt
head -c -3 numbers.txt
head -n x fruit.txt
bash: { head -n 1; sort -k2 -n; } < top.txt
tail -n +2 pods.txt
tail -1 access.log
tail -n 1 fruit.txt numbers.txt
tail -q -n1 fruit.txt numbers.txt
tail -c 5 fruit.txt; tail -c +30 fruit.txt
printf 'a\nb' | tail -n 1
tail -n 0 fruit.txt
tail nothing
seq 1 20000 | tail -1
yes | head -n 5000 | wc -l
yes no | head -2
head -c 10000 /dev/urandom | wc -c
tr -dc a-z < /dev/urandom | head -c 2000 | wc -c
head -c 300000 /dev/zero | md5sum
echo one | tee a b > /dev/null; echo two | tee -a a; cat a b
echo x | tee nowhere/file
bash: tac fruit.txt; printf 'a\nb' | tac
rev fruit.txt
nl conf/app.conf
nl -ba -w2 -s': ' conf/app.conf
fold -w 30 access.log | head -4
echo 'the quick brown fox jumps over the lazy dog' | fold -s -w 12
# grep
grep Running pods.txt
grep -c Running pods.txt
grep -v -e Running -e Completed pods.txt
grep -i banana fruit.txt
grep -A1 'name: nginx' deploy.yaml
grep -B1 -n image: deploy.yaml
grep -C1 kind deploy.yaml
grep -A 2 -m1 metadata deploy.yaml
grep -m1 web pods.txt
grep -o 'worker-[0-9]' pods.txt | sort | uniq -c
grep -oE '([0-9]{1,3}\.){3}[0-9]{1,3}' pods.txt
echo abc | grep -oE 'a|ab|abc'
grep -E 'Crash|Pending' pods.txt
grep 'Crash\|Pending' pods.txt
egrep -v '^(#|$)' conf/app.conf
grep -v '^\s*#' conf/app.conf | grep .
fgrep '[03/Mar/2025:10:01' access.log
grep -F . numbers.txt
grep -w 9 numbers.txt pods.txt
grep -x 10 numbers.txt
grep -q web pods.txt && echo found
grep -q zebra pods.txt
grep -l web pods.txt fruit.txt deploy.yaml
grep -L web pods.txt fruit.txt
grep -c pear fruit.txt numbers.txt
grep -h 10 numbers.txt top.txt; grep -H port conf/app.conf
grep -ri port conf | sort
grep -rl DB_ .
bash: grep -rn --include='*.env' HOST
grep web nothing pods.txt
grep -s web nothing
grep -- -3 numbers.txt
grep '^[[:space:]]*- name' deploy.yaml
grep '\<app\>' users.txt
grep 'p\{2\}' fruit.txt; grep '\(p\)\1' fruit.txt
grep '[' fruit.txt
grep '' numbers.txt
printf 'pear\ncherry\n' > wanted; grep -vxFf wanted fruit.txt
echo 'a\b' | grep '[\]'
bash: grep -oP 'image: \K\S+' deploy.yaml
bash: grep -oP '(?<=port=)\d+' conf/app.conf
bash: grep --color=never --line-buffered -e db- pods.txt
# sed
sed 's/nginx:1.25.3/nginx:1.27/' deploy.yaml | grep image
sed -i 's/replicas: .*/replicas: 5/' deploy.yaml; grep replicas deploy.yaml
sed -i.bak '/^#/d;/^$/d' conf/app.conf; cat conf/app.conf conf/app.conf.bak
sed -n '2,4p' fruit.txt
sed -n '$p' fruit.txt; sed -n '$=' fruit.txt
sed 1d top.txt; sed '$d' numbers.txt
sed '2,$d' fruit.txt
sed -n '/containers/,/ports/p' deploy.yaml
sed '/^---/,$d' deploy.yaml | tail -1
sed -n '/labels/,+1p' deploy.yaml
sed 2q fruit.txt
sed -n '/image/{s/.*: //p;q}' deploy.yaml
sed -n '/name: nginx/{n;p;}' deploy.yaml
sed -n '/apple/!p' fruit.txt
sed -e 's/a/A/' -e 's/p/P/2' -e 's/e/E/g' fruit.txt
sed 's/b/_/I' fruit.txt
sed 's|/bin/.*|/sbin/nologin|' users.txt
sed 's/[0-9][0-9]*/<&>/g' top.txt
sed -E 's/^([^:]+):x:([0-9]+).*/\2 \1/' users.txt
sed 's/.*\[\(.*\) .*\] "\(.*\) \(.*\) .*" \(.*\) .*/\4 \2 \3 \1/' access.log
sed -r 's/(web|web-7d)/[\1]/' pods.txt
echo web-2 | sed 's/.*-//'; echo a/b/c | sed 's/[^/]*$//'; echo a/b | sed 's/\//\\/'
echo '  padded  ' | sed 's/^[ \t]*//;s/[[:space:]]*$//'
echo a,b,c | sed 's/,/\n/g'
echo baaac | sed 's/a*/x/g'
sed 's/^/    /' conf/extra/db.env
sed '/^port/a timeout=30' conf/app.conf
sed '1i\# generated' conf/extra/db.env
sed '/labels:/a\    tier: front' deploy.yaml | head -8
sed '/^mode/c mode=quiet' conf/app.conf
bash: sed '2,4c gone' fruit.txt
sed 'y/abc/ABC/' fruit.txt
sed ':a;N;$!ba;s/\n/,/g' fruit.txt
sed -n '1!G;h;$p' numbers.txt
sed '$!N;s/\n/ /' fruit.txt
bash: sed '$!N;/^\(pear\)\npear$/!P;D' fruit.txt
echo 1234567 | sed -E ':a;s/([0-9])([0-9]{3})($|,)/\1,\2\3/;ta'
bash: sed -n '1~3p' fruit.txt; sed '0,/pear/s//plum/' fruit.txt
bash: echo 'hello world' | sed 's/\w\+/\u&/g;s/W.*/\U&/'
printf 'no newline' | sed 's/no/a/'
host=db; sed "s/localhost/$host/" conf/app.conf
bash: echo 'a|b' | sed 's|a\|b|X|'; echo 'a|b' | sed -E 's|a\|b|X|'
sed 's/a/b' fruit.txt
sed p nothing
# awk
awk '{print $1}' pods.txt
awk 'NR>1 {print $1, $3}' pods.txt
awk '$3 != "Running" && NR > 1 {print $1}' pods.txt
awk '$4 > 1 {print $1 ": " $4}' pods.txt
awk '/web/ {print $NF, $(NF-1)}' pods.txt
awk '!/Running/' pods.txt; awk 'NR==2' pods.txt
awk '$1 ~ /^db-[0-9]+$/ {n++} END {print n}' pods.txt
awk -F: '$3 >= 100 {print $1}' users.txt
awk -F'[:/]' '/image:/ {print $NF}' deploy.yaml
awk -F ' *= *' '/^[a-z]/ {print $2}' conf/app.conf
awk -F'"' '{print $2}' access.log
awk -F'[][]' '{print $2}' access.log
printf 'a b\tc\n' | awk -F'\t' '{print $2}'
awk '{sum += $NF} END {print sum, sum / NR}' access.log
awk '{count[$1]++} END {for (ip in count) print count[ip], ip}' access.log | sort -rn
awk '!seen[$0]++' fruit.txt
awk 'NR > 1 {cpu += $2} END {printf "%.2f cores\n", cpu / 1000}' top.txt
awk '{printf "%-8s|%5s|%03d\n", $1, $2, NR}' top.txt
awk -v node=worker-2 '$NF == node {print $1}' pods.txt
awk 'BEGIN {FS = ":"; OFS = ","} {print $1, $3}' users.txt
awk -v OFS=- '{$1 = $1; print}' top.txt
awk '{$2 = ""; print; print NF}' top.txt
awk 'NR > 1 {split($2, r, "/"); if (r[1] != r[2]) print $1; else ok++} END {print ok " ready"}' pods.txt
awk '{gsub(/Mi|Gi/, ""); if (NR > 1) sub(/m$/, "&illi", $2); print}' top.txt
awk '{print toupper(substr($0, 1, 1)) substr($0, 2), length($0), index($0, "e")}' fruit.txt
awk 'match($0, /[0-9]+\.[0-9.]+/) {print substr($0, RSTART, RLENGTH)}' deploy.yaml
awk '{for (i = NF; i > 0; i--) printf "%s%s", $i, (i > 1 ? " " : "\n")}' top.txt
awk '/containers:/,/ports:/' deploy.yaml
awk '/^---/ {exit} /^spec/ {inside = 1; next} inside' deploy.yaml
awk '/name: sidecar/ {getline; print $2}' deploy.yaml
awk 'NR == FNR {known[$1]; next} FNR > 1 && ($1 in known) {print FILENAME, $1}' top.txt top.txt
awk 'max == "" || $1 > max {max = $1} END {print max}' numbers.txt
bash: awk 'BEGIN {print 7 / 2, int(7 / 2), 7 % 3, 2 ^ 10, 1 / 3, -2 ^ 2, 1e6, 1 " " 2 + 3}'
awk 'BEGIN {while (i < 5) {if (++i == 2) continue; if (i == 4) break; print i}; do print "once"; while (0)}'
awk 'BEGIN {printf("%c%c %x %5.1f%% %s\n", 72, "it", 255, 99.55, sprintf("%d", "12abc"))}'
awk '$9 >= 500 {bad = 1} END {exit bad}' access.log
awk '{print $1 > ($9 ".ip")}' access.log; cat 200.ip
awk 'length > 5' fruit.txt; awk NF conf/app.conf; awk 'END {print NR, $0}' fruit.txt
NAME=web awk 'BEGIN {print ENVIRON["NAME"]; print "warning" > "/dev/stderr"}'
echo a:b | awk -v RS=: 'END {print ($1 == "b")}'
bash: awk '{print $1' pods.txt
awk 'BEGIN {a["x", 1] = 2; if (("x", 1) in a) print "there"; delete a; print length(a)}'
bash: echo '1 01 a' | awk '{print ($1 == $2), ($1 == "1"), ($3 < 1), ($4 == ""), (x == 0), (x == "")}'
# sort, uniq, comm, join
sort fruit.txt; sort -r numbers.txt
sort -n numbers.txt; sort -rn numbers.txt | head -1
sort -u fruit.txt; sort -f fruit.txt
sort -k2 top.txt
sort -k2 -n -r top.txt
sort -k3,3 -k1,1r pods.txt
sort -k4,4nr pods.txt | head -2
sort -t: -k3 -n users.txt
sort -t. -k4,4n -u access.log
bash: tail -n +2 top.txt | sort -k3 -h
bash: printf '1G\n20K\n3M\n512\n' | sort -h
printf 'v1.10.0\nv1.9.2\nv1.9.10\nv1.2\n' | sort -V
sort -s -k1.1,1.1 fruit.txt
sort -o fruit.txt fruit.txt; head -2 fruit.txt
sort -c fruit.txt
sort nothing
uniq fruit.txt; uniq -c fruit.txt
sort fruit.txt | uniq -d; sort fruit.txt | uniq -u
printf 'a\nA\nb' | uniq -ic
uniq -f1 -w3 -c users.txt
cut -d' ' -f1 access.log | sort | uniq -c | sort -nr | head -1
bash: seq 3 > a; seq 2 4 > b; comm a b; comm -12 a b; comm -23 a b
bash: printf 'a 1\nb 2\nb 3\n' > l; printf 'b x\nc y\n' > r; join l r; join -a1 l r; join -v2 l r
bash: sort users.txt > u; echo nginx:web | join -t: u -
shuf -i 1-20 | sort -n | paste -sd' '; shuf -n 2 fruit.txt | wc -l
# wc, cut, tr, paste, column, split, envsubst
wc -l pods.txt; wc -l < pods.txt
wc fruit.txt; cat fruit.txt | wc
wc -l fruit.txt pods.txt
wc -lw < pods.txt; wc -c fruit.txt; wc -L users.txt
printf 'two words' | wc -w; printf x | wc -l
cut -d: -f1 users.txt
cut -d: -f7,1,3-4 users.txt
cut -d= -f2- conf/app.conf
bash: cut -s -d= -f1 conf/app.conf
cut -c1-3,8- top.txt; cut -c -2 fruit.txt
bash: cut -d: --complement -f2-6 --output-delimiter=' ' users.txt
cut fruit.txt
tr -s ' ' < pods.txt | cut -d' ' -f3
tr a-z A-Z < fruit.txt; echo Web | tr '[:upper:]' '[:lower:]'
tr '\n' ' ' < fruit.txt
echo '"quoted"' | tr -d '"\n'
echo my-app.name | tr '.-' '__'; echo a1b22 | tr -cd '[:digit:]'
echo 'one, two;  three' | tr -cs 'a-z' '\n'
printf 'a\0b\0' | tr '\0' '\n'
echo secret | tr a-z n-za-m
paste -sd, fruit.txt
bash: paste fruit.txt numbers.txt
seq 4 | paste - -; seq 4 | paste -s -d '+\n'
bash: tr -s ' ' < top.txt | column -t; head -3 users.txt | column -t -s:
bash: split -l 3 fruit.txt part-; cat part-ac; split -b 10 -d numbers.txt; cat x01
bash: echo 'a $A ${B}c $C ${A:-x} $' | A=1 B=2 envsubst
bash: echo '$HOST $uri' | HOST=db uri=x envsubst '${HOST}'
# base64, checksums, dumps
echo -n admin | base64; echo YWRtaW4= | base64 -d
base64 deploy.yaml; base64 -w0 users.txt | base64 -d
bash: echo 'not base64!' | base64 --decode
printf '' | base64
md5sum fruit.txt numbers.txt; echo -n web | sha256sum | cut -c1-8; sha1sum < fruit.txt
sha256sum fruit.txt > sums; sha256sum -c sums; echo >> fruit.txt; sha256sum -c sums
od -c conf/extra/db.env
bash: echo hello | od -An -tx1; od -An -N4 -tu4 fruit.txt; head -c 50 /dev/zero | od
hexdump -C conf/extra/db.env; echo hello | hexdump
xxd conf/extra/db.env; xxd -p fruit.txt | xxd -r -p
# seq, expr, env
seq 3; seq 5 -2 1; seq 0
bash: seq -1 1
seq -s, 1 4; seq -w 8 10
seq 0 0.5 2
bash: seq -f 'web-%02g' 2
expr 2 + 3 \* 4; expr \( 2 + 3 \) % 4; expr -7 / 2
expr 1 - 1
expr 10 \> 9; expr a = b
expr web-12 : '.*-\([0-9]*\)'; expr length hello; expr substr hello 2 3; expr '' \| other
expr 1 + a
expr 1 / 0
env -i A=1 B=2 env; A=1 env -u A sh -c 'echo "[$A]"'
bash: A=1 printenv A B
env nothing
# jq
bash: jq -r '.items[].metadata.name' pods.json
bash: jq '.items[1].spec' pods.json
bash: jq -r '.items[] | select(.status.phase != "Running") | "\(.metadata.namespace)/\(.metadata.name)"' pods.json
bash: jq -c '[.items[].spec.containers[].image] | unique' pods.json
bash: jq -r '.items[] | [.metadata.name, .spec.nodeName // "none", .status.restarts] | @tsv' pods.json
bash: jq -r '.data | map_values(@base64d) | to_entries[] | .key + "=" + .value' pods.json
bash: jq -r --arg n db '.items[] | select(.metadata.name == $n) | .spec.containers | length' pods.json
bash: jq -c '.items[]' pods.json | jq -s 'map(.status.restarts) | add'
bash: jq -r '.items[].spec.containers[].image | select(test("^NG|sql|gres"; "i")) | sub(":(?<v>.*)"; " \(.v)")' pods.json
bash: jq -c '.items[1].metadata | paths' pods.json
bash: jq -e '.items | any(.[]; .status.phase == "Failed")' pods.json
bash: jq -cS 'del(.items) | .data.user = "a.b" | .data.user |= gsub("\\."; "-")' pods.json
bash: jq -R . fruit.txt | jq -sc .; jq -n --tab --argjson n 2 '{replicas: $n}'
bash: jq -n '"2025-03-03T10:00:01Z" | fromdate'
