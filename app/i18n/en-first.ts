/**
 * English that the page needs from the start: the stage, the transport, the first election. It is fetched with the page;
 * `en-rest.ts` follows when something asks for one of its keys, or once the first leader is there.
 */
export const enFirst = {
  "app.name": "Lockstep",
  "app.title": "Lockstep: Raft, etcd and locks, running",
  "app.subject": "Subject",
  "app.subject.raft": "Raft",
  "app.subject.etcd": "etcd",
  "app.subject.labs": "Locks",
  "app.stories": "All stories",
  "app.run": "A real cluster, running in this page",
  "share.button": "Share",
  "embed.button": "Embed",
  "app.opening": "Starting the cluster…",
  "app.language": "中文",
  "app.language.label": "中文: switch the language to Chinese",
  "app.theme.auto": "as the system",
  "app.theme.light": "light",
  "app.theme.dark": "dark",
  "app.theme.label": "Theme: {theme}. Switch to {next}",
  "app.present": "Large type",
  "app.keys.label": "Help: keys, marks and gestures",

  "role.follower": "follower",
  "role.candidate": "candidate",
  "role.leader": "leader",

  "head.leads": "{leader} leads term {term}",
  "head.campaign": "{candidate} asks for votes in term {term}",
  "head.campaigns": "{count} candidates ask for votes",
  "head.waiting": "No leader: timers are running",
  "head.starting": "Starting",
  "head.up": "{up} of {members} up",
  "head.committed": "committed up to {index}",
  "head.nothing-committed": "nothing committed yet",

  "stage.label": "The cluster",
  "stage.canvas": "Messages on their way",
  "stage.hint":
    "Click a member to crash it, again to restart it. Draw across links to cut them, round members to split them off.",
  "stage.hint.touch":
    "Tap a member to crash it, hold for more. Draw across links to cut them, round members to split them off.",

  "member.label.running": "{id}: {role}, term {term}",
  "member.hint.crash": "Press to crash it, M for more",
  "member.term": "term {term}",

  "ballot.label": "Votes: {granted} of {members}, {needed} needed",

  "client.label": "Client {id}: {step}",
  "client.step.idle": "idle",

  "write.none": "Nothing was written yet.",

  "flight.vote-request": "vote?",
  "flight.vote-granted": "granted",
  "flight.vote-refused": "refused",
  "flight.append": "append",
  "flight.append-ok": "append done",
  "flight.heartbeat": "heartbeat",
  "flight.heartbeat-ok": "heartbeat reply",
  "flight.entries": { one: "append 1 entry", other: "append {count} entries" },
  "flight.title": "{kind}, {from} to {to}",
  "entry.none": "index 0 (empty)",
  "entry.place": "term {term}, index {index}",

  "tab.log": "Log",
  "tab.rules": "Rules",
  "tab.messages": "Messages",
  "tab.events": "Events",
  "tab.network": "Network",
  "tab.cluster": "Cluster",
  "tab.write": "Write",
  "tab.list": "Panels",
  "tab.taller": "Panels in place of the stage",

  "log.empty": "Every log is empty.",

  "transport.label": "Playback",
  "transport.play": "Play",
  "transport.pause": "Pause",
  "transport.forward": "Step forward: {kind}",
  "transport.back": "Step back: {kind}",
  "transport.step": "Step by",
  "transport.step.event": "event",
  "transport.step.message": "message",
  "transport.step.role": "role change",
  "transport.speed": "Speed",
  "transport.speed.times": "{speed}×",
  "transport.speed.deserved": "as it deserves",
  "transport.speed.max": "as fast as it goes",
  "transport.time": "Virtual time",
  "transport.virtual": "s virtual",
  "transport.seed": "seed {seed}",

  "why.label": "What just happened",
  "why.nothing": "Members start as followers. The first whose election timer runs out asks for votes.",
  "note.became-candidate": "{process} becomes a candidate in term {term}, votes for itself and asks the others.",
  "note.became-leader": "{process} has the votes of a majority and leads term {term}.",
  "note.voted": "{process} votes for {for} in term {term}: the log of {for} ends at {last}, its own at {ours}.",
  "note.higher-term": "{process} hears of term {term} from {from} and adopts it.",
  "note.election-started":
    "{process} heard from no leader until its timer ran out: it calls an election for term {term}.",
} as const;
