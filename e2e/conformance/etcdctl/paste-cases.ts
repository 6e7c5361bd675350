/** Blocks as tutorials write them, with their right results. */

interface PasteCase {
  readonly name: string;
  /** Each block is one paste. */
  readonly blocks: readonly string[];
  /** By terminal. */
  readonly printed: Readonly<Record<string, string>>;
  /** Each notice's rule and parameters. */
  readonly notices: readonly string[];
}

export const PASTE_CASES: Readonly<Record<string, readonly PasteCase[]>> = {
  "finding commands": [
    {
      name: "a value with a space",
      blocks: ['COLOR=red\nCOLOR="dark blue"\netcdctl put c "$COLOR"\netcdctl get c'],
      printed: { t1: "OK\nc\ndark blue\n" },
      notices: [],
    },
    {
      name: "a substitution that begins with a flag",
      blocks: ["ID=$(etcdctl --endpoints=n1:2379 lease grant 60 | cut -d' ' -f2)\netcdctl put a 1 --lease=$ID"],
      printed: { t1: "OK\n" },
      notices: [],
    },
    {
      name: "a program in a variable",
      blocks: ['E=etcdctl\n$E put a 1\nOK\n"${E}" get a'],
      printed: { t1: "OK\na\n1\n" },
      notices: ["output"],
    },
    {
      name: "a variable that is named like the tool",
      blocks: ['etcdctl="etcdctl --endpoints=n2:2379"\n$etcdctl put a 1\necho done'],
      printed: { t1: "OK\ndone\n" },
      notices: [],
    },
    {
      name: "assignments and pipes without a prompt",
      blocks: ["$ etcdctl put a 1\nOK\nx='p q' y=2\necho \"$x\" | etcdctl put b\n$ etcdctl get b"],
      printed: { t1: "OK\nOK\nb\np q\n\n" },
      notices: ["output"],
    },
    {
      name: "root prompts",
      blocks: ["# etcdctl put a 1\nOK\n# V=$(etcdctl get a --print-value-only)\n# echo $V\n1"],
      printed: { t1: "OK\n1\n" },
      notices: ["output"],
    },
    {
      name: "a printed assignment",
      blocks: ["$ ID=7\n$ echo ID=$ID\nID=694d\n$ echo $ID"],
      printed: { t1: "ID=7\n7\n" },
      notices: ["output"],
    },
    {
      name: "a value that reads like a command",
      blocks: ["etcdctl put a exit\netcdctl get a\na\nexit\netcdctl del a"],
      printed: { t1: "OK\na\nexit\n1\n" },
      notices: ["output"],
    },
    {
      name: "JSON and prose",
      blocks: ['etcdctl put a 1\n{\n  "version": 1\n}\nif it\'s there, get it\nthen run etcdctl get a\netcdctl del a'],
      printed: { t1: "OK\n1\n" },
      notices: ["output", "not-command then run etcdctl get a"],
    },
    {
      name: "an unknown program before the tool",
      blocks: ["etcdctl put a 1\nuuidgen | etcdctl put b\nsudo cp etcdctl /usr/bin\ndocker cp box:/bin/etcdctl ."],
      printed: { t1: "OK\n" },
      notices: ["lacking uuidgen", "lacking cp", "lacking docker"],
    },
    {
      name: "root prompts with output that reads like commands",
      blocks: ["# etcdctl version\netcdctl version: 3.5.0\n# export A=3\n# env | grep A\nA=4\n# etcdctl put a $A\nOK"],
      printed: { t1: "etcdctl version: 3.7.4\nAPI version: 3.7\nA=3\nOK\n" },
      notices: ["output"],
    },
    {
      name: "a here-document without its end",
      blocks: ["etcdctl put a <<EOF\netcdctl put b 1"],
      printed: {},
      notices: ["open <<EOF"],
    },
    {
      name: "marked output, and Ctrl-C in words",
      blocks: [
        [
          "etcdctl lease grant 60 >/dev/null",
          "> lease 694d granted with TTL(60s)",
          "etcdctl watch a",
          "Ctrl+C",
          "etcdctl put a 1 --lease=694d",
        ].join("\n"),
      ],
      printed: { t1: "OK\n" },
      notices: ["output", "lease-replaced 694d 72c7000100000001"],
    },
    {
      name: "mixed prompts",
      blocks: ["$ etcdctl put a 1\n# etcdctl put b 2"],
      printed: { t1: "OK\n" },
      notices: ["commented # etcdctl put b 2"],
    },
    {
      name: "a script that is only shown",
      blocks: ["$ cat x.sh\n#!/bin/bash\netcdctl put a 1\n$ etcdctl get a"],
      printed: { t1: "cat: x.sh: No such file or directory\n" },
      notices: ["unprompted etcdctl put a 1"],
    },
    {
      name: "short programs after sudo",
      blocks: ["sudo apt update\necho a | sudo tee /etc/a"],
      printed: {},
      notices: ["lacking apt", "lacking tee"],
    },
  ],
  "input and passwords": [
    {
      name: "commands after a password prompt",
      blocks: ["etcdctl user add dana\netcdctl role add viewer\netcdctl role list"],
      printed: {
        t1: "Password of dana: \nType password of dana again for confirmation: \nUser dana created\nRole viewer created\nviewer\n",
      },
      notices: ["password-supplied dana lockstep"],
    },
    {
      name: "a printed password prompt",
      blocks: ["$ etcdctl user add root:pw\n$ etcdctl auth enable\n$ etcdctl --user root put a 1\nPassword:\nOK"],
      printed: { t1: "User root created\nAuthentication Enabled\nPassword: \nOK\n" },
      notices: ["password-repeated root", "output"],
    },
    {
      name: "the next paste at an open prompt",
      blocks: ["etcdctl user add dana", "etcdctl user list"],
      printed: { t1: "Password of dana: \nType password of dana again for confirmation: \nUser dana created\ndana\n" },
      notices: ["password-supplied dana lockstep"],
    },
    {
      name: "a password that is shown later",
      blocks: [
        [
          "$ etcdctl user add root",
          "Password of root:",
          "Type password of root again for confirmation:",
          "User root created",
          "$ etcdctl auth enable",
        ].join("\n"),
        "etcdctl --user root:s3 put a 1\netcdctl --user root:other put a 2",
      ],
      printed: {
        t1: "Password of root: \nType password of root again for confirmation: \nUser root created\nAuthentication Enabled\nOK\nError: etcdserver: authentication failed, invalid user ID or password\n",
      },
      notices: ["password-supplied root lockstep", "output", "password-replaced root"],
    },
    {
      name: "a password that is shown to be wrong",
      blocks: [
        [
          "$ etcdctl user add root --interactive=false",
          "$ etcdctl auth enable",
          "$ etcdctl --user root:wrong put a 1",
          "Error: etcdserver: authentication failed, invalid user ID or password",
          "$ etcdctl --user root:s3 put a 2",
        ].join("\n"),
      ],
      printed: {
        t1: "User root created\nAuthentication Enabled\nError: etcdserver: authentication failed, invalid user ID or password\nOK\n",
      },
      notices: ["password-supplied root lockstep", "output", "password-replaced root"],
    },
    {
      name: "a transaction that ends at a prompt",
      blocks: ["$ txn\n\nput a 1\n\n$ get a"],
      printed: { t1: "SUCCESS\n\nOK\na\n1\n" },
      notices: [],
    },
    {
      name: "a password beside its prompt",
      blocks: [
        [
          "$ etcdctl user add root",
          "Password of root: s3",
          "Type password of root again for confirmation: s3",
          "$ etcdctl auth enable",
          "$ etcdctl --user root:s3 put a 1",
        ].join("\n"),
      ],
      printed: {
        t1: "Password of root: \nType password of root again for confirmation: \nUser root created\nAuthentication Enabled\nOK\n",
      },
      notices: [],
    },
    {
      name: "a password on its own lines",
      blocks: ["user add root\ns3\ns3\nauth enable\n--user root:s3 put a 1"],
      printed: {
        t1: "Password of root: \nType password of root again for confirmation: \nUser root created\nAuthentication Enabled\nOK\n",
      },
      notices: [],
    },
    {
      name: "a password in another terminal",
      blocks: ["watch w\nuser add root:pw\nauth enable", "--user root put a 1\necho next"],
      printed: { t2: "User root created\nAuthentication Enabled\nPassword: \nOK\nnext\n" },
      notices: ["handed-over t1", "handed-over t1", "password-repeated root"],
    },
    {
      name: "a transaction without its empty lines",
      blocks: [
        [
          "$ etcdctl put mode a",
          "$ etcdctl txn -i",
          "compares:",
          'value("mode") = "a"',
          "success requests (get, put, del):",
          "put seen yes",
          "failure requests (get, put, del):",
          "put seen no",
          "SUCCESS",
          "OK",
          "$ etcdctl get seen",
        ].join("\n"),
      ],
      printed: {
        t1: "OK\ncompares:\nsuccess requests (get, put, del):\nfailure requests (get, put, del):\nSUCCESS\n\nOK\nseen\nyes\n",
      },
      notices: ["output"],
    },
    {
      name: "a transaction with too many empty lines",
      blocks: [
        [
          "etcdctl txn -i",
          "",
          "compares:",
          "",
          'mod("k") = "0"',
          "",
          "success requests (get, put, del):",
          "",
          "put seen yes",
          "",
          "failure requests (get, put, del):",
          "",
          "put seen no",
          "",
          "SUCCESS",
          "",
          "etcdctl get seen",
        ].join("\n"),
      ],
      printed: {
        t1: "compares:\nsuccess requests (get, put, del):\nfailure requests (get, put, del):\nSUCCESS\n\nOK\nseen\nyes\n",
      },
      notices: ["output"],
    },
    {
      name: "a transaction that ends at the next command",
      blocks: ['etcdctl txn\nmod("k") > "0"\n\nput seen yes\n\nput seen no\netcdctl get seen'],
      printed: { t1: "FAILURE\n\nOK\nseen\nno\n" },
      notices: [],
    },
    {
      name: "a transaction without input",
      blocks: ["etcdctl txn -i\netcdctl put a 1"],
      printed: { t1: "compares:\nError: EOF\nOK\n" },
      notices: ["input-ended", "txn-unended"],
    },
    {
      name: "a value from the keyboard",
      blocks: ["etcdctl put a\nsome text\netcdctl get a"],
      printed: { t1: "OK\na\nsome text\n\n" },
      notices: ["input-ended"],
    },
    {
      name: "the output of an interactive watch",
      blocks: ["$ etcdctl watch -i\nwatch a\nPUT\na\n1\n$ etcdctl put a 1"],
      printed: { t2: "OK\n", t1: "PUT\na\n1\n" },
      notices: ["handed-over t1"],
    },
  ],
  "forms of the shell": [
    {
      name: "a key named lock",
      blocks: [
        [
          "put lock 1",
          "get lock | grep lock || echo missing",
          "L=$(lease grant 60 | awk '/granted/ {print $2}')",
          "lease keep-alive --once $L | grep -o keepalived && echo renewed",
        ].join("\n"),
      ],
      printed: { t1: "OK\nlock\nkeepalived\nrenewed\n" },
      notices: [],
    },
    {
      name: "a lease's id from JSON",
      blocks: ["ID=$(etcdctl lease grant 60 -w json | jq .ID)\netcdctl put a 1 --lease=$(printf '%x' $ID)"],
      printed: { t1: "OK\n" },
      notices: [],
    },
    {
      name: "defaults and the order of assignments",
      blocks: ['V=; echo "${V:-none}"\na=1; a=2 b=$a; echo $b'],
      printed: { t1: "none\n2\n" },
      notices: [],
    },
    {
      name: "other forms of bash",
      blocks: ["cat nofile 2>&1 >/dev/null | wc -l\necho k{1..3}\necho $1\nset -e"],
      printed: {},
      notices: ["unsupported 2>&1 >FILE", "braces {1..3}", "unsupported $1", "unsupported set -e"],
    },
    {
      name: "a variable that is not exported",
      blocks: [
        [
          "ETCDCTL_ENDPOINTS=n2:2379",
          "etcdctl put a 1 --endpoints=$ETCDCTL_ENDPOINTS",
          "ETCDCTL_WRITE_OUT=json",
          "etcdctl endpoint status | cut -d, -f1",
        ].join("\n"),
      ],
      printed: { t1: "OK\nn2:2379\n" },
      notices: ["not-exported ETCDCTL_WRITE_OUT"],
    },
    {
      name: "a dated backup",
      blocks: ["etcdctl snapshot save b-$(date +%F).db"],
      printed: { t1: "Snapshot saved at b-2027-01-15.db\nServer version 3.7.0\n" },
      notices: [],
    },
    {
      name: "an exit code under a lock",
      blocks: ["etcdctl lock j -- sh -c 'exit 7'; echo $?"],
      printed: { t1: "Error: exit status 7\n7\n" },
      notices: [],
    },
    {
      name: "exit in a script",
      blocks: ["false || exit 3\netcdctl put a 1"],
      printed: {},
      notices: ["exited 3", "rest-one 1"],
    },
    {
      name: "exit in a transcript",
      blocks: ["$ docker exec -it etcd sh\n$ exit\n$ time etcdctl put a 1"],
      printed: { t1: "OK\n" },
      notices: ["own-shell sh", "exited 0", "untimed"],
    },
    {
      name: "a watch with a timeout",
      blocks: ["timeout 2 etcdctl watch a\necho after $?"],
      printed: { t1: "after 124\n" },
      notices: [],
    },
    {
      name: "a timeout for a lock",
      blocks: [
        [
          "etcdctl lock j sleep 3 &",
          "timeout 1 etcdctl lock j echo mine || echo gave up $?",
          "timeout 9 etcdctl lock j echo mine; echo $?",
        ].join("\n"),
      ],
      printed: { t2: "Error: context canceled\ngave up 124\nmine\n0\n" },
      notices: ["handed-over t1"],
    },
    {
      name: "a timeout for work under a lock",
      blocks: [
        [
          "timeout 1 etcdctl lock j sleep 9; echo $?",
          "etcdctl lock j -- timeout 1 sh -c 'echo a; sleep 9; echo b'",
        ].join("\n"),
      ],
      printed: { t1: "Error: signal: terminated\n124\na\nError: exit status 124\n" },
      notices: [],
    },
    {
      name: "filters after a watch",
      blocks: [
        [
          "put a 1; put a 2",
          "timeout 1 etcdctl watch a --rev 1 | grep -n PUT > f; echo $?; cat f",
          "timeout 1 etcdctl watch a --rev 1 | grep DELETE; echo $?",
          "timeout 1 etcdctl watch a --rev 1 | wc -l",
          "etcdctl watch a | head -1",
        ].join("\n"),
      ],
      printed: { t1: "OK\nOK\n0\n1:PUT\n4:PUT\n1\n6\n" },
      notices: ["endless-pipe head -1"],
    },
    {
      name: "a watch with a timeout in the background",
      blocks: ["timeout 3 etcdctl watch a | grep -n -A1 PUT &\netcdctl put a 1\netcdctl put a 2"],
      printed: { t2: "OK\nOK\n", t1: "1:PUT\n2-a\n--\n4:PUT\n5-a\n" },
      notices: ["handed-over t1"],
    },
  ],
  "going on": [
    {
      name: "after a loop",
      blocks: ["for i in 1 2; do etcdctl put k$i x; done\netcdctl put a 1"],
      printed: { t1: "OK\n" },
      notices: ["compound-skipped for"],
    },
    {
      name: "after nested statements",
      blocks: [
        [
          "for i in $(seq 3)",
          "do",
          '  if [ "$i" = done ]; then',
          "    etcdctl put done fi",
          "  fi",
          "  case $i in 1) etcdctl put b 1;; esac",
          "  etcdctl put c <<EOF",
          "done",
          "EOF",
          "  N=$i",
          "done > log",
          "etcdctl put a $N",
          'etcdctl get "" --prefix',
          "echo end",
        ].join("\n"),
      ],
      printed: { t1: "end\n" },
      notices: ["compound-skipped for", "needs-skipped $N"],
    },
    {
      name: "after a loop with prompts",
      blocks: ["$ while true; do\n> etcdctl put k x\n> done\nOK\n$ echo a; if true; then echo b; fi; echo c"],
      printed: { t1: "a\nc\n" },
      notices: ["compound-skipped while", "output", "compound-skipped if"],
    },
    {
      name: "after a function",
      blocks: ['save() {\n  etcdctl put "$1" "$2"\n}\nsave a 1\netcdctl put b 1'],
      printed: { t1: "OK\n" },
      notices: ["compound-skipped save()", "needs-skipped save()"],
    },
    {
      name: "after a placeholder",
      blocks: [
        [
          "etcdctl member remove <id> \\",
          "  --endpoints=n1:2379",
          "ID=<id>",
          "etcdctl member remove $ID",
          "etcdctl put a 1",
        ].join("\n"),
      ],
      printed: { t1: "OK\n" },
      notices: ["placeholder <id>", "placeholder <id>", "needs-skipped $ID"],
    },
    {
      name: "without a stale value",
      blocks: [
        [
          "ID=old",
          "ID=$(etcdctl lease grant 60 | grep -oP 'lease \\K\\w+')",
          "COPY=${ID:-none}",
          "etcdctl put a $COPY",
          "ID=new",
          "echo $ID",
        ].join("\n"),
      ],
      printed: { t1: "new\n" },
      notices: ["perl-pattern", "needs-skipped $ID", "needs-skipped $COPY"],
    },
    {
      name: "without either side of a condition",
      blocks: [
        ["[ -f a ] && etcdctl put a 1 || etcdctl put a 2", "curl -s n1:2379/health && echo healthy; echo next"].join(
          "\n",
        ),
      ],
      printed: { t1: "next\n" },
      notices: ["compound-skipped [", "list-skipped", "instead curl etcdctl endpoint health", "list-skipped"],
    },
    {
      name: "after the input of a refused transaction",
      blocks: [
        [
          "etcdctl txn --endpoints=<address>",
          'mod("k") > "0"',
          "",
          "put seen yes",
          "",
          "put seen no",
          "",
          "etcdctl get seen",
          "echo end",
        ].join("\n"),
      ],
      printed: { t1: "end\n" },
      notices: ["placeholder <address>", "input-skipped 3"],
    },
    {
      name: "after statements that begin like output",
      blocks: [
        [
          "etcdctl put a 1",
          "case prod in",
          "dev)",
          "  etcdctl del a",
          "esac",
          "probe || {",
          "  etcdctl del a",
          "}",
          "etcdctl get a",
        ].join("\n"),
      ],
      printed: { t1: "OK\na\n1\n" },
      notices: ["compound-skipped case", "compound-skipped {"],
    },
    {
      name: "without the variables of a skipped file",
      blocks: ['source env.sh\nP=$PREFIX\netcdctl del "$P" --prefix'],
      printed: {},
      notices: ["lacking source", "unset-or-skipped PREFIX", "needs-skipped $P"],
    },
    {
      name: "without a value that a skipped file replaces",
      blocks: ["echo K=new > env.sh\nK=old\n. env.sh\netcdctl put a $K"],
      printed: {},
      notices: ["lacking .", "needs-skipped $K"],
    },
    {
      name: "without a stale file or exit code",
      blocks: ["echo old > f\ncurl x > f; echo $?\netcdctl put k < f\necho new > f; cat f; echo $?"],
      printed: { t1: "new\n0\n" },
      notices: ["lacking curl", "needs-skipped $?", "needs-skipped f"],
    },
    {
      name: "unless a loop has no end",
      blocks: ["while true; do\netcdctl put a 1"],
      printed: {},
      notices: ["unended while done"],
    },
  ],
  endpoints: [
    {
      name: "the compaction recipe",
      blocks: [
        [
          "etcdctl put a 1",
          "R=$(etcdctl endpoint status -w fields | grep Revision | cut -d: -f2)",
          "etcdctl compact $R",
        ].join("\n"),
      ],
      printed: { t1: "OK\ncompacted revision 2\n" },
      notices: [],
    },
    {
      name: "the recipe with JSON and a bare port",
      blocks: [
        [
          "etcdctl put a 1",
          "rev=$(etcdctl --endpoints=:2379 endpoint status -w json | egrep -o '\"revision\":[0-9]*' | egrep -o '[0-9].*')",
          "etcdctl compact $rev",
        ].join("\n"),
      ],
      printed: { t1: "OK\ncompacted revision 2\n" },
      notices: [],
    },
    {
      name: "named endpoints",
      blocks: [
        [
          "endpoint health | cut -d' ' -f1",
          "endpoint hashkv | wc -l",
          "endpoint status --cluster | wc -l",
          "endpoint status --endpoints=$ENDPOINTS | wc -l",
          "defrag | wc -l",
        ].join("\n"),
      ],
      printed: { t1: "n1:2379\n1\n3\n3\n1\n" },
      notices: [],
    },
  ],
};
