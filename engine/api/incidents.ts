/** Engine entry point for an incident's facts and words. It is apart from `narrator.ts`, which the home page does not load. */
export { causeSentence, causeWords } from "../story/narrator/causes.ts";
export { costLine, faultSentence } from "../story/narrator/incidents.ts";
export { listed, PAST, PRESENT, roughTime } from "../story/narrator/phrases.ts";
export { causeAt, type ElectionCause } from "../trace/election-cause.ts";
export { faultsAt, type ServerFault } from "../trace/faults.ts";
export { explainsStall, faultIntervals, type Incident, INCIDENT_PAUSE, incidentAt } from "../trace/incident.ts";
