export const EN = {
  "lab.system.zookeeper": "ZooKeeper: ephemeral and sequential",
  "lock.name.zookeeper": "ZooKeeper lock",
  "lock.hint.zookeeper": "ephemeral sequential nodes",
  "lab.system.zookeeper.about":
    "The node with the lowest sequence number holds the lock. This simulation replicates with Raft instead of ZAB.",
  "lock.why.lease-ended.zookeeper": "An earlier holder’s session ended, and it did not notice.",
  "lock.ordered.zookeeper": "ordered by sequence number",
  "lab.take.zookeeper":
    "When you already run ZooKeeper. Like etcd’s lock, it is fair and survives a server failure. Use a library’s recipe, and czxid as the token.",
  "lab.duty.zookeeper": "ping, stop on Disconnected, re-check after each event",
  "lab.variant.zookeeper.herd": "watching all (herd)",
  "lab.variant.zookeeper.container": "container root, number as token",
  "lab.variant.zookeeper.czxid": "container root, czxid as token",
  "lab.variant.zookeeper.no-rewatch": "does not restore watches",
  "lab.variant.zookeeper.expired-only": "ignores Disconnected",
  "lab.variant.zookeeper.by-text": "sorts as text",
  "lab.variant.zookeeper.takes-found": "new session, reuses the old node",
  "lab.variant.zookeeper.asks-owner": "new session, checks the node’s owner",
  "lab.compare.container": "Sequence numbers reset",
  "lab.compare.cut-off-zookeeper": "Isolated from ZooKeeper",
  "lab.compare.session-lost": "The session expires",
  "lab.compare.disconnected": "“Disconnected”",
  "lab.compare.event-before-latch": "The event before the latch",
  "lab.compare.timed-out": "A wait that timed out",
  "lab.compare.overflow": "The sequence number overflows",
  "lab.compare.old-session": "A node from an old session",
  "lab.compare.servers-away": "The servers are unreachable",
  "labstory.three-clients-zookeeper": "Three clients, one lock: ZooKeeper",
  "labstory.three-clients-zookeeper.about": "They hold the lock in sequence order, each woken by its predecessor.",
  "labstory.holder-dies-zookeeper": "The holder crashes: ZooKeeper",
  "labstory.holder-dies-zookeeper.about":
    "A closed connection does not end a session, so B waits for the session to expire.",
  "labstory.pause-zookeeper": "Paused holder: ZooKeeper, fenced",
  "labstory.pause-zookeeper.about":
    "A’s session expires while it is paused. Its late write has the lower sequence number, and is refused.",
  "labstory.pause-zookeeper-open": "Paused holder: ZooKeeper, unfenced",
  "labstory.pause-zookeeper-open.about":
    "A pauses just before its write, and its session expires. The file accepts every write, so B’s update is lost.",
  "labstory.pause-zookeeper-check": "Paused holder: ZooKeeper, before the check",
  "labstory.pause-zookeeper-check.about":
    "A tracks a deadline from the last answered ping. It resumes, checks the deadline, and does not write.",
  "labstory.waiter-dies-zookeeper-published": "A waiter crashes: ZooKeeper (program from an article)",
  "labstory.waiter-dies-zookeeper-published.about":
    "C mistakes the deletion of B’s node for acquiring the lock, while A is working.",
  "labstory.waiter-dies-zookeeper-mended": "A waiter crashes: ZooKeeper (fixed program)",
  "labstory.waiter-dies-zookeeper-mended.about":
    "B crashes in the queue, which wakes C. C re-checks, finds A ahead of it, and keeps waiting.",
  "labstory.timed-out-wait-published": "A timeout mistaken for the lock (program from an article)",
  "labstory.timed-out-wait-published.about":
    "The code ignores whether its wait timed out. After half a minute, three clients claim the lock at once.",
  "labstory.timed-out-wait-mended": "A timeout is handled (fixed program)",
  "labstory.timed-out-wait-mended.about": "B and C give up after half a minute, and delete their nodes.",
  "labstory.timed-out-wait-patient": "Waiting without a time limit",
  "labstory.timed-out-wait-patient.about":
    "A works for a minute. B and C wait as long as it takes, and hold the lock in turn.",
  "labstory.fifty-mended": "Fifty waiters: each watches one node",
  "labstory.fifty-mended.about": "49 events for 49 waiters, and none while they arrive.",
  "labstory.fifty-herd": "Fifty waiters: all watch the root",
  "labstory.fifty-herd.about": "Every arrival and departure wakes all waiters: 2401 events.",
  "labstory.fifty-herd-at-once": "Fifty at once: all watch the root",
  "labstory.fifty-herd-at-once.about": "All nodes exist before the first read: 49 + 48 + … + 1 = 1225 events.",
  "labstory.session-lost-published": "The session expires (program from an article)",
  "labstory.session-lost-published.about":
    "A ignores session events, and keeps working on a lock that it acquired thirty seconds ago.",
  "labstory.session-lost-mended": "The session expires (fixed program)",
  "labstory.session-lost-mended.about":
    "A is paused for longer than its session. It stops as soon as it resumes and finds itself disconnected.",
  "labstory.cut-off-zookeeper-published": "Isolated: ZooKeeper (program from an article)",
  "labstory.cut-off-zookeeper-published.about": "A keeps working behind the partition, and B gets the lock.",
  "labstory.cut-off-zookeeper-told-late": "Isolated: ZooKeeper, ignoring Disconnected",
  "labstory.cut-off-zookeeper-told-late.about":
    "A ignores Disconnected and waits for Expired, which no server can deliver. B gets the lock while A still works.",
  "labstory.cut-off-zookeeper-mended": "Isolated: ZooKeeper, stopping on Disconnected",
  "labstory.cut-off-zookeeper-mended.about":
    "After two thirds of the session timeout the client reports Disconnected. A stops before its session expires.",
  "labstory.disconnected-published": "“Disconnected” is an event too (program from an article)",
  "labstory.disconnected-published.about": "B’s server crashes. The latch opens on any event, so B claims the lock.",
  "labstory.disconnected-mended": "“Disconnected” is handled (fixed program)",
  "labstory.disconnected-mended.about": "B reconnects to another server, restores its watch there, and keeps waiting.",
  "labstory.disconnected-no-rewatch": "A library that does not restore watches",
  "labstory.disconnected-no-rewatch.about": "B’s new server does not know about its watch, so B is never woken.",
  "labstory.event-before-latch-published": "The event before the latch (program from an article)",
  "labstory.event-before-latch-published.about":
    "The watch fires before the latch exists. B waits for half a minute, and then claims the lock anyway.",
  "labstory.event-before-latch-mended": "The event after the latch (fixed program)",
  "labstory.event-before-latch-mended.about":
    "The lock is released just as B begins to wait. B listens before it checks, so the event is not lost.",
  "labstory.overflow-mended": "Past 2147483647, with wrap-around comparison",
  "labstory.overflow-mended.about":
    "The counter wraps to negative numbers, as ZooKeeper’s guide says, and the order is preserved. Real 3.8 and 3.9 servers stick at the last number.",
  "labstory.overflow-by-text": "Past 2147483647, sorted as text",
  "labstory.overflow-by-text.about":
    "A minus sign sorts before every digit, so C claims the lock while A is working. The counter wraps as ZooKeeper’s guide says; real 3.8 and 3.9 servers stick at the last number.",
  "labstory.old-session-taken": "An old session’s node is reused",
  "labstory.old-session-taken.about":
    "A’s library has opened a new session. A finds its old node and claims the lock. The node expires with the old session, and B gets the lock too.",
  "labstory.old-session-asked": "An old session’s node is checked",
  "labstory.old-session-asked.about":
    "A checks which session owns its node, deletes the node, and queues behind B with a new one.",
  "labstory.servers-away-published": "An incomplete timeout (program from an article)",
  "labstory.servers-away-published.about":
    "B’s timeout covers only its wait in the queue. While the servers are unreachable, its call never returns.",
  "labstory.servers-away-mended": "A timeout on every call (fixed program)",
  "labstory.servers-away-mended.about":
    "The servers are unreachable. B’s timeout covers every call, so it gives up after two seconds.",
  "labstory.container-number": "Sequence numbers reset: fencing refuses the holder",
  "labstory.container-number.about":
    "Curator makes the lock’s parent a container, which is deleted when idle. A minute later C gets number 0, and its write is refused.",
  "labstory.container-czxid": "Sequence numbers reset: czxid keeps growing",
  "labstory.container-czxid.about":
    "The token is the id of the transaction that created the node, so a minute later C’s write is accepted.",
  "labstory.two-mutexes-zookeeper": "Two mutexes on one session: ZooKeeper",
  "labstory.two-mutexes-zookeeper.about":
    "The second mutex creates its own node and waits for the first. A blocks itself, and every client behind it.",
  "labstory.holder-ends-zookeeper": "Clean shutdown: ZooKeeper",
  "labstory.holder-ends-zookeeper.about": "It deletes its node and closes its session.",
  "labstory.lost-reply-zookeeper-published": "The response to create is lost (program from an article)",
  "labstory.lost-reply-zookeeper-published.about":
    "A creates a second node, and waits behind its first, which it does not know about.",
  "labstory.lost-reply-zookeeper-mended": "The response to create is lost (fixed program)",
  "labstory.lost-reply-zookeeper-mended.about":
    "A looks for its GUID among the children, finds its node, and holds the lock.",
  "labstory.lost-release-zookeeper": "The response to delete is lost",
  "labstory.lost-release-zookeeper.about":
    "A sequence number belongs to one acquisition, so a retried delete removes nothing else.",
  "labstory.ghost-zookeeper": "Restart behind a stale node: ZooKeeper",
  "labstory.ghost-zookeeper.about":
    "A crashes and restarts immediately. Its old node keeps the lock until that 30 s session expires, and A queues behind it.",
  "labstory.leader-dies-zookeeper": "The leader crashes: ZooKeeper",
  "labstory.leader-dies-zookeeper.about":
    "Every client is disconnected during the election. A cannot know that its session will survive, so it gives up the lock.",
  "labstory.lost-heartbeat-zookeeper": "One ping lost: ZooKeeper",
  "labstory.lost-heartbeat-zookeeper.about":
    "The unanswered ping makes the client report Disconnected. The session survives, but A cannot know that and gives up the lock.",
  "labstory.clock-jumps-zookeeper": "The wall clock jumps: ZooKeeper",
  "labstory.clock-jumps-zookeeper.about":
    "The clock jumps an hour ahead, and the sessions survive: they use a monotonic clock.",
  "labstory.power-cut-zookeeper": "All servers go down at once: ZooKeeper",
  "labstory.power-cut-zookeeper.about":
    "A stops on Disconnected. Its node survives on disk, so B waits until A’s session has expired.",
  "labstory.found-turn-zookeeper": "Found by fuzzing: out of order",
  "labstory.found-turn-zookeeper.about":
    "A client mistakes a timeout for its turn, while a crashed client’s node is still first.",
  "lab.note.no-guid": "If the response is lost, the client creates a second node and waits behind its first.",
  "lab.note.guid": "A unique name lets the client find its node if the response is lost.",
  "lab.note.gone-is-mine": "The client claims the lock once its predecessor is gone, even if that was a waiter.",
  "lab.note.latch-too-late": "The watch is set before the latch: an event in between is lost.",
  "lab.note.listen-first": "The client listens before it checks, so no event is lost in between.",
  "lab.note.timeout-counts-as-success": "After 30 s the client continues as if it had been woken.",
  "lab.note.timeout-read": "A wait that timed out does not grant the lock.",
  "lab.note.any-event-is-mine": "Any event is accepted, even Disconnected, and the client does not re-check.",
  "lab.note.stop-on-disconnect": "Disconnected comes before the session can expire. Curator calls it SUSPENDED.",
  "lab.note.expired-only": "Expired arrives only after a reconnect, when another client may already hold the lock.",
  "lab.note.herd": "All waiters watch the same node, so each change wakes them all.",
  "lab.note.no-rewatch": "After it moves to another server, the client’s watches are not restored.",
  "lab.note.by-text": "Past 2147483647 the number is negative, so as text it sorts first.",
  "lab.note.new-session": "The client considers the old session expired, but the servers may still have its node.",
  "lab.note.takes-found": "The node may belong to the old session and expire with it, while the new one continues.",
  "lab.note.asks-owner": "Only a node owned by the current session lasts as long as that session.",
  "lab.note.container": "Curator does the same. The server deletes a container once it is empty.",
  "lab.note.number-begins-again":
    "In a new container the numbers restart at 0, so the resource refuses the rightful holder.",
  "lab.note.czxid-grows": "The id of the transaction that created the node keeps growing, even in a new container.",
  "lab.note.by-guid": "The response was lost, but the node may exist: look for it before creating another.",
};
