/** Engine entry point for the facts and words of a postmortem. It includes no simulator code. */
export { worstMembers } from "../story/postmortem/cost.ts";
export { costSummary, incidentDraft } from "../story/postmortem/draft.ts";
export { type Episode, hitsServers, mainEpisode, wholeEpisode } from "../story/postmortem/episode.ts";
export { faultsOf, linkFaultsAt } from "../story/postmortem/faults.ts";
export { closedAt, united } from "../story/postmortem/harm.ts";
export { type ComparedSubject, type Subject, withCountedWrites, withLabels } from "../story/postmortem/subject.ts";
export { subjectOf, subjectSince } from "../story/postmortem/subject-of.ts";
