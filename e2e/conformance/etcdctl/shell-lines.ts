/** Seeded command lines from the shell's grammar, and from the forms of bash that lie next to it. */
import type { Rng } from "../../../engine/base/rng.ts";

/**
 * Each rule has the forms that the console supports, and then its neighbours, which are chosen less often. `‹name›`
 * stands for another rule. bash runs these lines too, so a redirection may name only a file of its working directory.
 */
const GRAMMAR: Readonly<Record<string, readonly [usual: string, neighbours?: string]>> = {
  line: [
    "‹list› ¦ ‹list›; ‹list› ¦ ‹assignment›; ‹list› ¦ ‹list›; ‹list›; echo $? ‹word› ¦ ‹list› # note ¦ ‹document›",
    "‹list›;; ‹list› ¦ ‹list›; ¦ ‹assignment› & ¦ false & ¦ true; & ¦ ‹compound›; ‹list› ¦ ; ‹list› ¦ ‹list› | ; true",
  ],
  list: [
    "‹pipeline› ¦ ‹pipeline› ¦ ‹pipeline› ¦ ‹pipeline› && ‹list› ¦ ‹pipeline› || ‹list›",
    "‹pipeline› && # note\n‹list› ¦ ‹pipeline› ||\n‹list›",
  ],
  pipeline: [
    "‹command› ¦ ‹command› ¦ ‹print› | ‹filter› ¦ cat text | ‹filter› ¦ cat text | ‹filter› | ‹filter› ¦ ‹filter› <text",
    "‹print› |& cat ¦ ‹assignment› | cat ¦ false | echo $? ¦ exit 3 | cat ¦ ‹print› | # note\ncat ¦ ‹filter› none ¦ cat none ‹errors› | wc -l",
  ],
  command: [
    "‹print› ¦ ‹print› ¦ ‹assignment› ¦ true ¦ false ¦ ‹print› ‹output› ¦ cat ‹file› ¦ ‹wrapper› bash -c '‹script›' ¦ cat <<<‹word›",
    "exit ‹number› ¦ : ‹word› ¦ : A=9 ¦ >>g ¦ cat none f ¦ cat -n f ¦ cat /dev/null ¦ mkdir d ¦ mkdir -p d f ¦ set -e ¦ unset ‹name› ¦ $P ‹word› ¦ ‹wrapper› echo a ¦ ‹wrapper› false ¦ ‹wrapper› export A=7 ¦ command -v echo ¦ bash -e -c 'false; true' ¦ bash -c cat <f ¦ unalias x ¦ $E ¦ cat none ‹errors›",
  ],
  print: [
    "echo ‹word› ‹word› ¦ printf '[%s]' ‹word› ‹word› ¦ printf '‹format›‹escape›' ‹number› ‹number› ¦ echo ‹echoOption› 'a‹escape›b' ¦ printenv ‹name› ¦ ‹name›=‹word› printenv ‹name› ¦ date ‹dateFormat›",
  ],
  assignment: [
    "‹name›=‹word› ¦ ‹name›=‹word› ‹name›=‹word› ¦ export ‹name›=‹word› ¦ export ‹name› ¦ ‹name›= ¦ A=2 B=$(echo $A)",
    "‹name›+=a ¦ ‹name›=(a b) ¦ IFS=: ¦ export -n X ¦ export 1=a ¦ readonly A=1 ¦ printf -v A a ¦ A[0]=b ¦ export $S ¦ A=5 export A",
  ],
  script: [
    "echo $X ¦ echo ${A:-unset} ¦ exit ‹number› ¦ false; exit; echo a ¦ A=3; echo $? $A ¦ echo a; false",
    "echo $0 ¦ echo $A ¦ ",
  ],
  wrapper: [
    " ¦  ¦ env ¦ env A=4 ¦ A=5 ¦ timeout 60 ¦ command",
    "env -i ¦ env -u X ¦ timeout ¦ timeout -k 9 60 ¦ timeout -s INT 1m ¦ timeout 0",
  ],
  document: [
    "cat <<END\n‹part› ‹quoted›\nEND ¦ cat <<'END' | ‹filter›\n‹word›\nEND ¦ cat <<-END; echo a\n\t$A\n\tEND",
    "cat <<END |\necho a\nEND\ncat",
  ],
  compound: [
    "for i in 1 2; do ‹list›; done ¦ if false; then ‹list›; fi ¦ (‹list›) ¦ { ‹list›; } ¦ ! true ¦ [ -z a ] && echo a ¦ f() { true; }",
  ],
  word: ["‹part› ¦ ‹part› ¦ ‹part›‹part› ¦ ‹part›‹part›‹part›"],
  part: [
    "a ¦ 17 ¦ b:c ¦ é ¦ 'x  $A' ¦ '' ¦ \"\" ¦ \"‹quoted›‹quoted›\" ¦ ‹expansion› ¦ ‹expansion› ¦ ‹expansion› ¦ \\$ ¦ \\' ¦ \\ a ¦ k=v",
    "{1..3} ¦ {a,b} ¦ {a} ¦ {} ¦ * ¦ ? ¦ z* ¦ [fg] ¦ t*t ¦ ~ ¦ ~/a ¦ k=~ ¦ :~ ¦ a#b ¦ $'a\\tb' ¦ $\"a\" ¦ % ¦ -n ¦ a\\\nb ¦ ] ¦ ,",
  ],
  quoted: ['a  b ¦ ‹expansion› ¦ ‹expansion› ¦ \\" ¦ \\n ¦ \\\\ ¦ \\$A ¦ *', "~ ¦ {a,b} ¦ $. ¦ a\nb"],
  expansion: [
    "${‹name›} ¦ ${‹name›} ¦ $‹name›. ¦ ${‹name›:-d e} ¦ ${‹name›-d} ¦ ${U:-} ¦ $? ¦ $(‹print›) ¦ $( ‹list› ) ¦ `echo a  b`",
    "$U ¦ $1 ¦ $# ¦ $@ ¦ $_ ¦ ${#A} ¦ ${A%1} ¦ ${U:=d} ¦ ${A:+d} ¦ ${U:-$A} ¦ ${U:-a\\b} ¦ ${U:-~} ¦ $((1+1)) ¦ $[1] ¦ $(<f) ¦ $() ¦ `echo \\$A`",
  ],
  name: ["A ¦ B ¦ E ¦ S ¦ X"],
  file: ["f ¦ g ¦ ./f"],
  output: [
    ">‹file› ¦ >> ‹file› ¦ >/dev/null ¦ &>‹file› ¦ >$F ¦ ‹errors›",
    ">f >g ¦ 3>f ¦ >&2 ¦ >. ¦ >'' ¦ >|f ¦ 0<f ¦ >/dev/stderr ¦ <none <f",
  ],
  errors: ["2>/dev/null ¦ >/dev/null 2>&1 ¦ 2>&1", "2>&1 >/dev/null"],
  echoOption: ["-e ¦ -n ¦ -ne ¦ -E ¦ -Ee", "-- ¦ -x"],
  escape: [
    '\\n ¦ \\t ¦ \\\\ ¦ \\r ¦ \\x41 ¦ \\101 ¦ \\0101 ¦ \\q ¦ \\" ¦ \\e',
    "\\c ¦ \\u00e9 ¦ \\x ¦ \\0 ¦ \\% ¦ \\xff",
  ],
  format: [
    "%x ¦ %X ¦ %016x ¦ %d ¦ %05d ¦ %-4s| ¦ %4s ¦ %s %s ¦ %o ¦ %u ¦ %% ¦ %lx ¦ a",
    "%.2f ¦ %q ¦ %b ¦ %c ¦ %+d ¦ %#x ¦ %.1s ¦ %*d ¦ % ¦ -a ¦ %05s",
  ],
  number: ["0 ¦ 7 ¦ 255 ¦ 300 ¦ -1 ¦ 010", "7587888471234567891 ¦ 18446744073709551615 ¦ 0x1f ¦ 1.5 ¦ a ¦ 08"],
  dateFormat: [
    "+%F ¦ +%Y%m%d_%H%M%S ¦ -u +%s ¦ '+%a %b %e %T %Z' ¦ +%D%R%y%z ¦ +%A%B%% ¦ +%N.%3N ¦ -Iseconds ¦ ",
    "+%j ¦ +%-d ¦ -R ¦ +%",
  ],
  filter: [
    "grep ‹grepOption› ‹grepOption› '‹pattern›' ¦ grep ‹grepOption› '‹pattern›' ¦ awk '/‹pattern›/ ‹action›' ¦ awk ‹separator› '‹action›' ¦ head ‹count› ¦ head -n0 ¦ tail ‹count› ¦ cut ‹cutOption› ¦ wc -l ¦ base64 ¦ cat",
    "base64 -d ¦ base64 -w 5 ¦ base64 -w x ¦ wc ¦ wc -c ¦ awk 'NR==1' ¦ awk '/a/' ¦ awk '!/a/'",
  ],
  grepOption: [
    " ¦ -E ¦ -E ¦ -F ¦ -i ¦ -v ¦ -o ¦ -c ¦ -q ¦ -n ¦ -w ¦ -x ¦ -m1 ¦ -A1 ¦ -B 1",
    "-P ¦ -C0 ¦ -m0 ¦ -Ax ¦ --color=always ¦ -l",
  ],
  pattern: ["‹atom› ¦ ‹atom›‹repeat› ¦ ‹atom›‹atom› ¦ ^‹atom› ¦ ‹atom›$ ¦ ‹atom›|‹atom› ¦ (‹atom›)‹repeat›‹atom›"],
  atom: [
    "a ¦ o ¦ . ¦ granted ¦ [0-9] ¦ [^ a] ¦ [[:upper:]] ¦ \\. ¦ \\/ ¦ \\w",
    "\\d ¦ \\B ¦ \\b ¦ [ ¦ [:digit:] ¦ [[:no:]] ¦ \\ ¦ ( ¦ ) ¦ \\( ¦ \\) ¦ * ¦ [z-a] ¦ \\t ¦ \\{ ¦ [\\w]",
  ],
  repeat: ["* ¦ + ¦ ? ¦ {2} ¦ \\+ ¦ \\{1,2\\}", "{2,1} ¦ {,1} ¦ {}"],
  action: [
    "{print $1} ¦ { print $2, $NF } ¦ {print} ¦ {print $0;} ¦ {print $1 $3}",
    '{print $1 2} ¦ {print $1,} ¦ {print NF} ¦ {print $1"-"}',
  ],
  separator: [" ¦ -F: ¦ -F, ¦ -F', ' ¦ -F. ¦ -F'\\t'", "-F'[:,]' ¦ -F'|'"],
  count: ["-1 ¦ -n 2 ¦ -n -1 ¦ -n +2 ¦ -c 4", "+2 ¦ -c3 -n1 ¦ -n 1k ¦ -n -00"],
  cutOption: [
    "-d' ' -f2 ¦ -d: -f2- ¦ -c1-3 ¦ -d, -f3,1 -s ¦ -f1",
    "-c3-1 ¦ -d: -c1 ¦ -f1 -f2 ¦ -d '' -f1 ¦ -f0 ¦ -d:: -f1",
  ],
};

/** Sets the variables and writes the files that the lines use. */
export const PRELUDE: string = [
  "A=1 B='b  c' E= S=' s t ' F=g P=echo",
  "export X=x",
  "echo old >f",
  String.raw`printf 'lease 69af granted with TTL(30s)\n/a/b, started, n1\n\n  Foo  bar\tbaz\nfoo.bar a+b\nrevision:42\nlast' >text`,
].join("; ");

/** A neighbour is chosen once in this many times. */
const NEIGHBOUR_ODDS = 12;
const DEPTH_MAX = 12;

export function shellLine(rng: Rng, rule = "line", depth = 0): string {
  const [usual = "", neighbours = usual] = GRAMMAR[rule] ?? [];
  const forms = (rng.below(NEIGHBOUR_ODDS) === 0 ? neighbours : usual).split(" ¦ ");
  const form = depth > DEPTH_MAX ? usual.split(" ¦ ")[0] : forms[rng.below(forms.length)];
  return (form ?? "").replaceAll(/‹(\w+)›/g, (_, inner: string) => shellLine(rng, inner, depth + 1));
}
