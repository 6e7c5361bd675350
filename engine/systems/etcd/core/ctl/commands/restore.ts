/** `snapshot restore`: creates the data directory for one member of a new cluster from a snapshot. */
import { sha256 } from "@noble/hashes/sha2.js";
import type { Bytes } from "../../api/bytes.ts";
import { command, type Ctl, EXIT } from "../ctl.ts";
import { clusterProblem } from "../../go/initial-cluster.ts";
import { quote } from "../../go/quote.ts";
import { urlsProblem } from "../urls.ts";
import { hashProblem } from "../snapshot-file.ts";
import { writeRestored } from "../server/data-dir.ts";

export const restore = command<never>({
  needs: "none",
  start: (ctl) => {
    if (ctl.words.length !== 1) ctl.fail(EXIT.badArgs, "snapshot restore requires exactly one argument");
    const bump = ctl.number("bump-revision");
    if (bump > 0 !== ctl.bool("mark-compacted"))
      ctl.fail(EXIT.badArgs, "--mark-compacted required if --revision-bump > 0");
    const members = membersOf(ctl);
    const folder = folderOf(ctl);
    const problem = writeRestored(ctl.files, folder, {
      file: checkedFile(ctl),
      release: ctl.release,
      name: ctl.text("name"),
      initialCluster: members,
      placesForeignPeers: ctl.article !== null,
      token: ctl.text("initial-cluster-token"),
      bumpRevision: bump,
    });
    return problem === null ? ctl.exit() : ctl.fail(EXIT.error, problem);
  },
});

/** The entries of `--initial-cluster`, each as `name=url`. */
function membersOf(ctl: Ctl): readonly string[] {
  const members = ctl
    .text("initial-cluster")
    .split(",")
    .filter((member) => member !== "");
  const urls = members.map((member) => member.slice(member.indexOf("=") + 1 || member.length));
  const advertised = ctl.text("initial-advertise-peer-urls").split(",");
  const problem =
    urlsProblem([...advertised, ...urls], ctl.rules) ?? clusterProblem(ctl.text("name"), members, advertised);
  return problem === null ? members : ctl.fail(EXIT.error, problem);
}

function folderOf(ctl: Ctl): string {
  const [folder, log] = [ctl.text("data-dir") || `${ctl.text("name")}.etcd`, ctl.text("wal-dir")];
  const isTaken = (path: string) => ctl.files.hasFolder(path) || ctl.files.read(path) !== null;
  const taken = ctl.rules.restoresIntoEmpty ? "not empty or could not be read" : "exists";
  if (isTaken(folder) && !(ctl.rules.restoresIntoEmpty && ctl.files.isEmptyFolder(folder)))
    ctl.fail(EXIT.error, `data-dir ${quote(folder)} ${taken}`);
  if (log !== "" && isTaken(log)) ctl.fail(EXIT.error, `wal-dir ${quote(log)} exists`);
  return folder;
}

function checkedFile(ctl: Ctl): Bytes {
  const path = ctl.words[0] as string;
  const file = ctl.files.read(path) ?? ctl.fail(EXIT.error, `open ${path}: no such file or directory`);
  if (file.length < sha256.outputLen) ctl.fail(EXIT.error, `seek ${path}: invalid argument`);
  const problem = ctl.bool("skip-hash-check") ? null : hashProblem(file);
  return problem === null ? file : ctl.fail(EXIT.error, problem);
}
