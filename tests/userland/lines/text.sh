# Text tools.
grep Running pods.txt
grep -c Running pods.txt
cut -d: -f1 users.txt
bash: jq -r '.items[].metadata.name' pods.json
busybox: head -n 2 fruit.txt
