/** Engine entry point for the facts and words of a postmortem. It includes no simulator code. */
export { worstMembers } from "../story/postmortem/cost.ts";
export { costSummary, incidentDraft } from "../story/postmortem/draft.ts";
export { type Episode, hitsServers, mainEpisode, wholeEpisode } from "../story/postmortem/episode.ts";
export { faultsOf, linkFaultsAt } from "../story/postmortem/faults.ts";
export { closedAt, hasRaft, united } from "../story/postmortem/harm.ts";
export {
  type ComparedSubject,
  type Subject,
  subjectOf,
  subjectSince,
  withLabels,
} from "../story/postmortem/subject.ts";
