/** The console's messages about the `etcd` server command. */
export const SERVER_MESSAGES = {
  "server-usage":
    "etcd --name n2 starts the member on machine n2. etcd --data-dir FOLDER starts one from a folder that snapshot restore made.",
  "server-restored": "Restored. To start a member from it: etcd --data-dir={folder}",
  "server-started": "{machine} is starting.",
  "server-founded":
    "{machine} is starting a new cluster from the backup. The old cluster's machines were taken away: the page shows one cluster.",
  "server-already-running": "{machine} is running already: its address is in use.",
  "server-no-machine": "No machine here is {address}. Peers are at http://n1:2380 to http://n9:2380, one member each.",
  "server-no-folder": "The console has no restored folder {folder}. Add --name to start a machine from its own disk.",
  "server-damaged": "No member can start from {folder}: {why}.",
  "server-flag": "{flag} cannot be given here: the members are set up together, under Cluster, for a new run.",
  "server-timer":
    "{flag} is the same for all members, so it is set for a new run: choose a timing under Settings › Cluster, or put the heartbeat interval and the election timeout in the URL, as in ?sandbox=etcd&timers=500,5000.",
  "server-quota": "--quota-backend-bytes takes a whole number of bytes, not {quota}.",
  "server-forced":
    "{machine} is starting alone, without the entries that it did not know to be committed. The other members and their disks were removed.",
  "server-no-data": "{machine} has no data to start from.",
  "server-force-whom": "Name the stopped member that is to start alone, as in: etcd --name=n1 --force-new-cluster",
  "server-force":
    "--force-new-cluster is not available here. Save a snapshot of the member that is left, restore it, and start from that folder.",
} as const;
