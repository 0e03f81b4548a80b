# Parameters
a=/srv/app/web-1.tar.gz; echo ${a##*/} ${a%/*} ${a%%.*} ${a#*.} ${#a}
HOST=kafka-12; echo ${HOST##*-} $((${HOST##*-} + 1)) "${HOST%-*}"
e=; echo "${u:-a b}" "${e:-c}" "${e-d}" "${u+e}" "${e+f}" ${u:="g"} $u
a=x; printf '<%s>' ${a:+-n "$a b"} ${u:+-n $u} "${u:-}" "${u:-"$a"}" "${u:-'q'}"; echo
: "${NAME:?must be set}"; echo never
a=abcdef; echo ${a:2} ${a:1:3} ${a: -2} ${a:1:-1} ${a:(-3):2} ${a::2}
a=a.b.c; echo ${a/./-} ${a//./-} ${a//[ab]} "${a/b/x y}" ${a/*./}
p=a/b/c; echo ${p//\//_}; s='  x y '; s="${s#"${s%%[![:space:]]*}"}"; echo "<$s>"
v='"quoted"'; v="${v%\"}"; echo "${v#\"}"; p='*'; x='a*'; echo "${x%"$p"}"
bash: a=aBc; echo ${a^^} ${a,,} ${a^} ${a/#a/x} ${a/%c/y} ${a@Q}
bash: a=abc; n=a; echo ${!n} ${!n:-no}; APP_A=1 APP_B=2; echo ${!APP_*}; for v in "${!APP_@}"; do echo ${!v}; done
set -- a "b c" d; printf '<%s>' "$@" "$*" $* "x$@y"; echo $#; shift 2; echo $1
set --; for a in "$@"; do echo never; done; printf '<%s>' "$@" "${1:-none}"
bash: set -- a b c d; echo "${@:2}" "${@:2:1}" "${@: -1}" ${#@}
set -- 1 2 3 4 5 6 7 8 9 ten; echo ${10} $10; IFS=,; echo "$*"
IFS=:; p=a::b:; printf '<%s>' $p; IFS=', '; p=' a , b  c'; printf '<%s>' $p
old=$IFS; IFS=,; l=a,b; set -- $l; IFS=$old; l='c d'; printf '<%s>' $1 $l
echo "a\$b \"c\" \\ \d" 'e\f' g\ h "it's" 'say "x"' a#b $ "$"
echo ~ ~/x "~" a~; x=~/y; echo $x
echo $'a\tb\x41\101\'' | cat
echo ${a b}
# Command substitution
x=$(printf 'a\n\n'); echo "<$x>" "$(echo "$(echo "a  b")")" `echo \`echo c\``
x=$(exit 3); echo $?; x=$(case a in a) echo yes;; esac); echo $x "$(echo ')')"
echo old > f; echo "$(cat f) new" > f; cat f
bash: echo "$(<fruit.txt)" | head -1; diff <(echo a) <(echo a) && echo same
bash: n=0; while read -r l; do n=$((n+1)); done < <(seq 3); echo $n
# Arithmetic
echo $((1+2*3)) $(((1+2)*3)) $((7/2)) $((-7/2)) $((-7%3)) $((2**10)) $((1<<4)) $((0x10+010)) $((~5&0xf))
i=5; echo $((i++)) $((++i)) $((i-=2)) $((i>3?1:0)) $((i==5&&0||!0)) $((a=b=2,a+b)) $((1--1))
bash: i=0; echo $((i&&1/i)) $((9223372036854775807+1)); a=1+2; echo $((a*2)) $(($a*2))
echo $((1/0)); echo never
bash: m=08; echo $((10#$m+1)); ((m=3, m>2)) && echo yes; ((0)); echo $?; let m++ 'n = m * 2'; echo $n
bash: for ((i=0, j=5; i<j; i++, j--)); do ((i==1)) && continue; echo $i $j; done; for ((;;)); do break; done
bash: set -e; for ((i=0; i<2; i++)); do echo $i; done; i=0; ((i++)); echo never
bash: declare -i n=2+3; n+=4; echo $n; declare -u u=ab; declare -l l=CD; echo $u $l
# Arrays
bash: a=(x "y z"); a+=(w); a[5]=v; printf '<%s>' "${a[@]}" "${a[*]}" ${#a[@]} ${#a[1]} "${!a[@]}" "${a[-1]}" $a
bash: a=(a b c d); echo "${a[@]:1:2}" "${a[@]/#/-}" "${a[@]^^}"; unset 'a[1]'; echo "${a[@]}"; declare -p a
bash: a=(1 2 3); i=1; echo ${a[i+1]} ${a[$i]} $((a[0]+a[i])); ((a[0]+=5)); echo ${a[0]}; (IFS=,; echo "${a[*]}")
bash: set -u; a=(); echo ${#a[@]} "${a[@]}" "${a[@]+"${a[@]}"}"; for x in "${a[@]}"; do echo never; done
bash: declare -A m=([web]=80 ["a b"]=1); m[db]=5432; k=web; echo ${m[$k]} ${#m[@]}; for k in "${!m[@]}"; do echo "$k=${m[$k]}"; done | sort
bash: declare -A c; for w in a b a; do ((c[$w]++)); done; echo ${c[a]}; [[ -v c[b] ]] && unset 'c[b]'; echo ${c[b]:-gone}
bash: f() { local -a l=("$@"); local -n r=$1; r+=(z); echo ${#l[@]}; }; out=(y); f out b; echo "${out[@]}" ${#l[@]}
bash: mapfile -t l < fruit.txt; echo ${#l[@]} "${l[0]}"; readarray l <<< $'a\nb'; printf '<%s>' "${l[@]}"
bash: IFS=, read -ra p <<< 'a,b c,,d'; printf '<%s>' "${p[@]}"; files=(*.txt); echo ${#files[@]}
# Braces and file names
echo {1..3} {a,b}
bash: echo {a..e} {5..1} {01..10..3} x{a,b{1,2}}y {a,b}{1,2} f{,.bak} {} {a} '{1..2}' "$HOME"/{a,b}
bash: echo {1..20000} | wc -w; n=2; echo {1..$n}
echo *.txt; echo conf/*/*.env; echo [fn]*.tx?; echo */; echo none* "*.txt" [!a-s]*
touch .hidden; echo .h*; echo *hid*; p='*.json'; echo $p "$p"; set -f; echo $p
bash: shopt -s nullglob; for f in none*; do echo never; done; shopt -q nullglob && shopt -u nullglob; echo none*
# Conditions
[ -f fruit.txt -a ! -d fruit.txt ] && [ -s fruit.txt ] && [ -z "" -o 1 -eq 2 ] && test a != b && echo yes
[ "" ]; echo $?; [ -n ]; echo $?; [ ! ]; echo $?; [ ! = ! ]; echo $?; [ -e "" ]; echo $?; [ \( a = a \) ]; echo $?
[ a -lt 1 ]; echo $?; [ $u = a ]; echo $?; [ a = a; echo $?
bash: ln -s fruit.txt l; [ -L l ] && [ ! -L fruit.txt ] && [ ! -x fruit.txt ] && [ fruit.txt -nt none ] && echo yes
bash: a='x y'; [[ $a == x* && $a != "x*" && ( -z $u || 1 -gt 2 ) && ! -e none && a < b ]] && echo yes
bash: [[ v1.27.3-rc1 =~ ^v([0-9]+)\.([0-9]+)\.([0-9]+)(-(.*))?$ ]] && echo "${BASH_REMATCH[@]:1}"
bash: re='^([0-9]{1,3}\.){3}[0-9]{1,3}$'; [[ 10.0.0.1 =~ $re ]]; echo $?; [[ a.b =~ "a.c" ]]; echo $?; [[ yes =~ ^(yes|true)$ ]]; echo $?
bash: [[ $(echo web-2) =~ -([0-9]+)$ ]] || exit 1; echo $((100 + ${BASH_REMATCH[1]}))
for x in a.yml B 7 '' '*'; do case $x in *.yaml|*.yml) echo y;; [[:upper:]]) echo u;; [0-9]) ;; "") echo e;; \*) echo s;; esac; done
bash: case a in a) echo 1;& b) echo 2;;& c) echo 3;; *) echo 4;; esac
if false; then echo a; elif ! true; then echo b; else echo c $?; fi; if false; then :; fi; echo $?
# Loops and functions
i=0; until [ $i -ge 3 ]; do i=$((i+1)); [ $i = 2 ] && continue; echo $i; done
for a in 1 2; do for b in 1 2; do [ $b = 2 ] && break 2; echo $a$b; done; done; set -- p q; for x; do echo $x; done
retry() { n=0; until "$@"; do n=$((n+1)); [ $n -ge 3 ] && return 7; done; }; retry false; echo $? $n
x=1; g() { echo $x; x=3; }; f() { local x=2 y; g; echo $x; }; f; echo $x
f() { local v=$(echo 'a  b') w=$1; echo "$v" "$w"; }; f 'c d'; export e=$(echo 'x y'); echo "$e"
fact() { if [ $1 -le 1 ]; then echo 1; else echo $(($1 * $(fact $(($1 - 1))))); fi; }; fact 6
bash: function log { echo "[$FUNCNAME] $*"; }; log hi; export -f log; bash -c 'log there'; declare -F log; unset -f log; log
echo() { command echo "<$*>"; }; echo a; f() ( cd conf; exit 2 ); f; echo $? "${PWD##*/conf}"
while [ $# -eq 0 ]; do set -- --name=x -v y; done; while [ $# -gt 0 ]; do case $1 in --name=*) echo ${1#*=};; -v) shift; echo $1;; esac; shift; done
set -- -ab x -cy -- z; while getopts ab:c: o; do echo $o $OPTARG; done; shift $((OPTIND-1)); echo $1
set -- -q -n; while getopts :n: o; do echo "$o" $OPTARG; done
# Variables and the environment
A=1; sh -c 'echo "<$A>"'; A=2 sh -c 'echo $A'; echo $A; B=3 true; sh -c 'echo "<$B>"'; export A; sh -c 'echo $A'
a=1 b=$a; echo $b; unset a; echo ${a-gone}; readonly r=1; (r=2) 2>/dev/null || echo refused
bash: echo 'K=v; return 4; K=w' > e; set -a; . ./e; echo $?; set +a; printenv K
env A=1 sh -c 'echo $A'; export B=2; env -u B sh -c 'echo "<$B>"'; env nosuchprogram; echo $?
n=PORT; eval "$n=80"; eval echo \$$n; eval 'f() { echo f; }'; f
printf '#!/bin/sh -e\necho $0 $1\nfalse\necho never\n' > s; chmod +x s; ./s a; echo $?
mkdir bin; printf '#!/bin/sh\necho mine\n' > bin/mine; chmod +x bin/mine; PATH=$PWD/bin:$PATH; mine; command -v mine
echo 'echo $1' | sh -s a; sh -ec 'echo $0 $1; false; echo never' n b
cd conf/extra; cd ..; pwd; cd -; cd none; echo ${OLDPWD##*/}
umask 077; touch p; mkdir q; stat -c %a p q; umask
command -v cd; command -v nosuchprogram || echo no; command -v ls > /dev/null && echo yes
bash: f() { :; }; type -t f cd if ls; type cd; type nosuchprogram; echo $?; hash ls
bash: shopt -s expand_aliases; alias e='echo a |' c='cat'; alias e; eval 'e cat'; unalias c; alias c
bash: x='a "b"'; declare -p x; declare -rx y=1; declare -p y; x+=c; echo $x
# Failures
set -e; false || true; ! true; false && true; if false; then :; fi; { false && true; }; echo alive; true && false; echo never
set -e; f() { false; echo on; }; f || echo never; if f; then echo yes; fi; (exit 3); echo never
bash: set -e; x=$(false; echo on); echo $x; x=$(false); echo never
set -u; echo ${u:-ok} "$@"; echo $u; echo never
set -euo pipefail; true | false | true || echo $?; set +o pipefail; false | true; echo $?
bash: true | (exit 3) | true; echo "${PIPESTATUS[@]}"; set -o pipefail; yes | head -1; echo $?
bash: exec 2>&1; set -x; a='x y'; echo "$a" b; set +x; echo c
trap 'echo bye $?' EXIT; (trap 'echo inner' EXIT; true); exit 3
trap 'echo never' EXIT; trap - EXIT; trap 'rm -f t; exit 5' 0; touch t
bash: trap 'echo failed $? in $LINENO' ERR; false; false || true; echo $?
nosuchprogram; echo $?; ./fruit.txt; echo $?; exit 300
if true; then fi
echo a (b)
# Reading and printing
while IFS=: read -r name _ rest; do echo "$name/$rest"; done < users.txt
echo '  a  b  c d ' | { read x y; echo "<$x><$y>"; }; echo ' a\b ' | { IFS= read -r l; echo "<$l>"; }; echo 'a\ b c' | { read x y; echo $x; }
printf 'a\nb' | while read -r l || [ -n "$l" ]; do echo $l; done; read x < /dev/null; echo $?
bash: printf 'a b\0c\0' | while IFS= read -r -d '' f; do echo "$f"; done; read -n 2 x <<< abc; echo $x; read <<< ' r '; echo "<$REPLY>"
while read -r a <&3; do echo $a; done 3< fruit.txt; exec 4< fruit.txt; read a <&4; read b <&4; echo $b
bash: printf '%s=%d\n' a 1 b 2 c; printf '%-5s|%5s|%03d|%x|%.2f|%c|%%\n' a b 7 255 3.14159 xyz; printf 'plain\n' a
printf '%s\n' 'a\nb'; printf '%b\n' 'a\tb'; printf '%*d|%.2s|\101\n' 4 2 abc; printf -- '-%s\n' a; printf '%d\n' "'A"
bash: printf -v x '%04d' 42; echo $x; printf '%q\n' 'a b' "it's"; printf '%(%Y)T\n' 86400; printf '=%.0s' {1..5}; printf %d x
echo -n a; echo -e 'b\tc\n'; echo -E 'd\n' -n; echo -e 'e\cf'; echo -- -x
# Redirections, pipes and jobs
{ echo out; echo err >&2; } > o 2> e; cat e o; { echo a; echo b >&2; } 2>&1 > /dev/null | wc -l; : > o; wc -c < o
exec 3>&1 > log; echo hidden; echo seen >&3; if true; then exec >&3 3>&-; fi; cat log
bash: ls none &> o; ls none &>> o; wc -l < o; ls none |& wc -l; set -C; echo a > o; echo b >| o; cat o
echo a > none/f; echo $?; cat < none || echo failed; echo a >&7 || echo closed
eval "$(printf 'x=1; cat <<E\n$x $(echo "b") \\$x "q"\nE\ncat <<"E"\n$x\nE\ncat <<-E\n\tt\n\tE')"
eval "$(printf 'y=$(cat <<E\nit\047s (so\nE\n)\necho "$y"')"
seq 20000 | tail -1; x=1; echo 2 | read x; echo $x
(exit 3) & wait $!; echo $?; echo a > f & echo b > g & wait; cat f g
bash: sleep 5 & p=$!; kill -0 $p && kill $p; wait $p; echo $?; true & wait -n; echo $?
# Programs that run others
printf 'a b\n"c d"\n' | xargs -n1 echo; printf ' a b\nc\n' | xargs -I{} echo '<{}>'; echo '  trim  ' | xargs
printf 'a b\0c' | xargs -0 -n1; true | xargs -r echo never; true | xargs echo once; seq 3000 | xargs echo | wc -w
bash: seq 3 | xargs -L2; printf a,b | xargs -d, -n1; echo a | xargs false; echo $?; echo a | xargs nosuchprogram; echo $?
bash: timeout 0.1 sleep 5; echo $?; timeout 5 sh -c 'exit 3'; echo $?; timeout 5 nosuchprogram; echo $?; nice -n 5 echo a

# The last argument
bash: mkdir -p new/folder && cd $_ && echo "${PWD##*/}"
bash: for c in - a b . z; do case $c in [a--]) echo 1;; [+--]) echo 2;; [z-ab]) echo 3;; [!z-a]) echo 4;; esac; done
