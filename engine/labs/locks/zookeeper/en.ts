export const EN = {
  "lab.system.zookeeper": "ZooKeeper: ephemeral and sequential",
  "lab.system.zookeeper.about": "The node with the lowest number holds. Replicated by Raft here, in place of ZAB.",
  "lock.order.zookeeper": "seq",
  "lock.ordered.zookeeper": "ordered by sequence number",
  "lab.take.zookeeper":
    "When you already run ZooKeeper. It is fair and outlives a server, as etcd’s lock does. Use a library’s recipe, and czxid as the token.",
  "lab.duty.zookeeper": "ping, stop on Disconnected, re-check after each event",
  "lab.variant.zookeeper.herd": "watching all (herd)",
  "lab.variant.zookeeper.container": "container root, number as token",
  "lab.variant.zookeeper.czxid": "container root, czxid as token",
  "lab.variant.zookeeper.no-rewatch": "does not watch again",
  "lab.variant.zookeeper.expired-only": "ignores Disconnected",
  "lab.variant.zookeeper.by-text": "in order of text",
  "lab.variant.zookeeper.takes-found": "new session, takes what it finds",
  "lab.variant.zookeeper.asks-owner": "new session, asks whose node it is",
  "lab.compare.container": "The numbers begin again",
  "lab.compare.cut-off-zookeeper": "Cut off from ZooKeeper",
  "lab.compare.session-lost": "The session is over",
  "lab.compare.disconnected": "“Disconnected”",
  "lab.compare.event-before-latch": "The event before the latch",
  "lab.compare.timed-out": "A wait that timed out",
  "lab.compare.overflow": "The count overflows",
  "lab.compare.old-session": "A node of an old session",
  "lab.compare.servers-away": "The servers are away",
  "labstory.three-clients-zookeeper": "Three clients, one lock: ZooKeeper",
  "labstory.three-clients-zookeeper.about": "They hold in the order of their numbers, each woken by the one before it.",
  "labstory.holder-dies-zookeeper": "The holder dies: ZooKeeper",
  "labstory.holder-dies-zookeeper.about": "A closed connection ends nothing: B waits for the session to run out.",
  "labstory.pause-zookeeper": "The pause: ZooKeeper, fenced",
  "labstory.pause-zookeeper.about":
    "A sleeps through the end of its session; its late write has the smaller number, and is refused.",
  "labstory.pause-zookeeper-open": "The pause: ZooKeeper, open",
  "labstory.pause-zookeeper-open.about":
    "A freezes just before its write, and its session ends. The file takes every write, so B’s update is lost.",
  "labstory.pause-zookeeper-check": "The pause: ZooKeeper, before the check",
  "labstory.pause-zookeeper-check.about": "A counts from the last answered ping: it wakes, looks, and does not write.",
  "labstory.waiter-dies-zookeeper-published": "A waiter dies: ZooKeeper (program from an article)",
  "labstory.waiter-dies-zookeeper-published.about": "C takes the end of B’s node for the lock, while A works.",
  "labstory.waiter-dies-zookeeper-mended": "A waiter dies: ZooKeeper (corrected program)",
  "labstory.waiter-dies-zookeeper-mended.about":
    "B dies in line, which wakes C. C looks again, finds A ahead of it, and waits on.",
  "labstory.timed-out-wait-published": "A timeout taken for the lock (program from an article)",
  "labstory.timed-out-wait-published.about":
    "Nobody reads whether the wait was woken: after half a minute three hold at once.",
  "labstory.timed-out-wait-mended": "A timeout is no lock (corrected program)",
  "labstory.timed-out-wait-mended.about": "B and C give up after their half a minute, and delete their nodes.",
  "labstory.timed-out-wait-patient": "Waiting without a time limit",
  "labstory.timed-out-wait-patient.about":
    "A works for a minute. B and C wait for as long as it takes, and hold in turn.",
  "labstory.fifty-mended": "Fifty in the queue: each watches one",
  "labstory.fifty-mended.about": "49 events for 49 waiters, and none while they arrive.",
  "labstory.fifty-herd": "Fifty in the queue: all watch the root",
  "labstory.fifty-herd.about": "Whoever comes or goes wakes all: 2401 events.",
  "labstory.fifty-herd-at-once": "Fifty at once: all watch the root",
  "labstory.fifty-herd-at-once.about": "All nodes are there before the first look: 49 + 48 + … + 1 = 1225 events.",
  "labstory.session-lost-published": "The session is over (program from an article)",
  "labstory.session-lost-published.about":
    "A does not listen to its session: it works on under a belief of thirty seconds ago.",
  "labstory.session-lost-mended": "The session is over (corrected program)",
  "labstory.session-lost-mended.about":
    "A is paused for longer than its session. It stops as soon as it resumes and finds itself disconnected.",
  "labstory.cut-off-zookeeper-published": "Cut off: ZooKeeper (program from an article)",
  "labstory.cut-off-zookeeper-published.about": "A works on behind the cut, and B holds.",
  "labstory.cut-off-zookeeper-told-late": "Cut off: ZooKeeper, ignoring Disconnected",
  "labstory.cut-off-zookeeper-told-late.about":
    "A ignores Disconnected and waits for Expired, which no server can deliver. B gets the lock while A still works.",
  "labstory.cut-off-zookeeper-mended": "Cut off: ZooKeeper, stopping on Disconnected",
  "labstory.cut-off-zookeeper-mended.about":
    "After two thirds of the session timeout the client reports Disconnected. A stops before its session expires.",
  "labstory.disconnected-published": "“Disconnected” is an event too (program from an article)",
  "labstory.disconnected-published.about": "B’s server dies: the latch opens on any event, and B believes.",
  "labstory.disconnected-mended": "“Disconnected” is no lock (corrected program)",
  "labstory.disconnected-mended.about": "B waits on at another server, which is told anew what B watches.",
  "labstory.disconnected-no-rewatch": "A library that does not watch again",
  "labstory.disconnected-no-rewatch.about": "At its new server nobody knows what B waits for: it is never woken.",
  "labstory.event-before-latch-published": "The event before the latch (program from an article)",
  "labstory.event-before-latch-published.about":
    "The watch fires before there is a latch: B waits for half a minute, and then believes all the same.",
  "labstory.event-before-latch-mended": "The event after the latch (corrected program)",
  "labstory.event-before-latch-mended.about":
    "The lock is freed just as B begins to wait. B listens before it looks, so the event is not lost.",
  "labstory.overflow-mended": "Past 2147483647, as numbers on a circle",
  "labstory.overflow-mended.about":
    "The count goes on below zero, as ZooKeeper’s guide says, and the order stays. Real 3.8 and 3.9 servers stick at the last number.",
  "labstory.overflow-by-text": "Past 2147483647, as text",
  "labstory.overflow-by-text.about":
    "A minus sorts before every digit: C believes while A works. The count wraps as ZooKeeper’s guide says; real 3.8 and 3.9 servers stick at the last number.",
  "labstory.old-session-taken": "A node of an old session, taken",
  "labstory.old-session-taken.about":
    "A’s library has opened a new session; A finds its old node, and believes. It goes with the old session: B holds too.",
  "labstory.old-session-asked": "A node of an old session, asked about",
  "labstory.old-session-asked.about":
    "A asks whose session its node is of, deletes it, and stands behind B with another.",
  "labstory.servers-away-published": "A limit that does not hold (program from an article)",
  "labstory.servers-away-published.about":
    "B’s time limit covers only its wait in line. While the servers are away, its call never returns.",
  "labstory.servers-away-mended": "A limit for all of it (corrected program)",
  "labstory.servers-away-mended.about":
    "The servers are away. B’s time limit covers every call, so it gives up after two seconds.",
  "labstory.container-number": "The numbers begin again: the fence refuses the holder",
  "labstory.container-number.about":
    "Curator makes the lock’s parent a container, which goes when idle. A minute later C gets number 0, and its write is refused.",
  "labstory.container-czxid": "The numbers begin again: czxid keeps growing",
  "labstory.container-czxid.about":
    "The token is the id of the transaction that made the node: a minute later C’s write is taken.",
  "labstory.two-mutexes-zookeeper": "Two mutexes on one session: ZooKeeper",
  "labstory.two-mutexes-zookeeper.about":
    "The second makes a node of its own and waits for the first: A blocks itself, and everyone behind it.",
  "labstory.holder-ends-zookeeper": "The holder ends in order: ZooKeeper",
  "labstory.holder-ends-zookeeper.about": "It deletes its node and closes its session.",
  "labstory.lost-reply-zookeeper-published": "The answer to create is lost (program from an article)",
  "labstory.lost-reply-zookeeper-published.about":
    "A makes a second node, and waits for its first, which it does not know.",
  "labstory.lost-reply-zookeeper-mended": "The answer to create is lost (corrected program)",
  "labstory.lost-reply-zookeeper-mended.about": "A looks for its guid among the children, finds its node, and holds.",
  "labstory.lost-release-zookeeper": "The answer to delete is lost",
  "labstory.lost-release-zookeeper.about":
    "A node’s number is of one grant: asking twice to delete it deletes nothing else.",
  "labstory.ghost-zookeeper": "Behind its own ghost: ZooKeeper",
  "labstory.ghost-zookeeper.about":
    "A crashes and restarts at once. Its old node keeps the lock until that session of 30 s ends, and A waits in line behind it.",
  "labstory.leader-dies-zookeeper": "The leader dies: ZooKeeper",
  "labstory.leader-dies-zookeeper.about":
    "Every client is disconnected during the election. A cannot know that its session will survive, so it gives up the lock.",
  "labstory.lost-heartbeat-zookeeper": "One ping lost: ZooKeeper",
  "labstory.lost-heartbeat-zookeeper.about":
    "The unanswered ping makes the client report Disconnected. The session survives, but A cannot know that and gives up the lock.",
  "labstory.clock-jumps-zookeeper": "The wall clock jumps: ZooKeeper",
  "labstory.clock-jumps-zookeeper.about": "An hour ahead, and the sessions live on: they are counted in elapsed time.",
  "labstory.power-cut-zookeeper": "All servers go down at once: ZooKeeper",
  "labstory.power-cut-zookeeper.about":
    "A stops on Disconnected. Its node survives on disk, so B waits until A’s session has expired.",
  "labstory.found-turn-zookeeper": "Found: out of turn",
  "labstory.found-turn-zookeeper.about":
    "A wait that timed out is taken for a turn, while the dead one’s node still stands first.",
  "lab.note.no-guid": "If the answer is lost, it makes a second node and waits for its own first.",
  "lab.note.guid": "A name of its own, by which a node can be found whose answer was lost.",
  "lab.note.gone-is-mine": "If the one before has gone, it believes; that one may only have waited.",
  "lab.note.latch-too-late": "The watch is set before the latch: an event in between is lost.",
  "lab.note.listen-first": "It listens before it looks: no event falls in between.",
  "lab.note.timeout-counts-as-success": "After 30 s it goes on as if it had been woken.",
  "lab.note.timeout-read": "A wait that ended by itself is no lock.",
  "lab.note.any-event-is-mine": "Any event will do, even “disconnected”, and it does not look again.",
  "lab.note.stop-on-disconnect": "Disconnected comes before the session can expire. Curator calls it SUSPENDED.",
  "lab.note.expired-only": "Expired arrives only after a reconnect, when another client may already hold the lock.",
  "lab.note.herd": "All watch the same node: each change wakes everyone.",
  "lab.note.no-rewatch": "After a change of servers nobody tells it of what it watched before.",
  "lab.note.by-text": "Past 2147483647 the number is below zero: as text it comes first.",
  "lab.note.new-session": "By its own clock the old session is over; the servers may still keep it, and its node.",
  "lab.note.takes-found": "The node may hang on the old session, and go with it, while the new session lives on.",
  "lab.note.asks-owner": "Only a node of the present session lives as long as it does.",
  "lab.note.container": "As Curator makes it: the server deletes a container that has become empty.",
  "lab.note.number-begins-again":
    "In a new container the numbers begin at 0: the resource refuses the rightful holder.",
  "lab.note.czxid-grows": "The id of the transaction that made the node keeps growing, also in a new container.",
  "lab.note.by-guid": "Its answer was lost, perhaps not its node: it looks before it makes another.",
};
