/** The engine's codes that the sandbox shows at startup, so that it need not wait for the whole dictionary. */
export const enFirst = {
  "role.follower": "follower",
  "role.candidate": "candidate",
  "role.leader": "leader",

  "flight.vote-request": "vote request",
  "flight.vote-granted": "granted",
  "flight.vote-refused": "refused",
  "flight.append": "append",
  "flight.append-ok": "append OK",
  "flight.heartbeat": "heartbeat",
  "flight.heartbeat-ok": "heartbeat reply",
  "entry.none": "index 0 (empty)",
  "entry.place": "term {term}, index {index}",

  "transport.step.event": "event",
  "transport.step.message": "message",
  "transport.step.role": "role change",

  "note.became-candidate": "{process} becomes a candidate in term {term}, votes for itself and requests votes.",
  "note.voted": "{process} votes for {for} in term {term}. Candidate's last entry: {last}; voter's: {ours}.",
  "note.higher-term": "{process} sees term {term} from {from} and adopts it.",
  "rule.election-timeout": "it heard from no leader before its election timeout",
} as const;
