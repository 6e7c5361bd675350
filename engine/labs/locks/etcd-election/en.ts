export const EN = {
  "lab.system.etcd-election": "etcd’s Election API",
  "lab.system.etcd-election.about": "The same queue, with a value for each candidate.",
  "lock.order.etcd-election": "rev",
  "lock.ordered.etcd-election": "ordered by create revision",
  "lab.take.etcd-election":
    "When one copy of a service is to be in charge for a long time, and others need to know which.",
  "lab.duty.etcd-election": "keep the session alive, heed its end",
  "lab.variant.etcd-election.observer": "observes",
  "lab.compare.late-renewal": "Renewals come too late",
  "lab.compare.expired-candidate": "A candidate that lost its place",
  "labstory.election-leader-dies": "The leader dies, Election API",
  "labstory.election-leader-dies.about":
    "Three campaign, one observes. A dies; its lease runs out, and B is told. C sleeps on.",
  "labstory.election-resigns": "Leaders resign in turn",
  "labstory.election-resigns.about":
    "Each leads for 3 s and resigns. The observer sees three leaders, one after the other.",
  "labstory.election-expired-published": "An expired candidate is elected",
  "labstory.election-expired-published.about":
    "B’s session ended while it waited, and yet it is elected at A’s end, together with C. The fence refuses it.",
  "labstory.election-expired-mended": "An expired candidate notices",
  "labstory.election-expired-mended.about":
    "B’s session ends while it waits. Before it takes charge it reads its own key, and finds it gone. Only C leads.",
  "labstory.job-two-leaders": "Two leaders of one job",
  "labstory.job-two-leaders.about":
    "A pauses for longer than its session. B leads the job; what A writes on waking is refused.",
  "labstory.late-renewal": "Renewals that come too late",
  "labstory.late-renewal.about": "They are eight seconds on their way: B is elected, and A leads on.",
  "labstory.late-renewal-mended": "Renewals that come too late, and A counts",
  "labstory.late-renewal-mended.about": "A stops when ten seconds have gone since the last answered one was sent.",
};
