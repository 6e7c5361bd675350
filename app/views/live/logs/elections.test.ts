import { expect, it } from "vitest";
import { impossibleElection } from "./elections.ts";
import { LOGS_MESSAGES } from "./messages.ts";
import { logsOf } from "./testing.ts";

it.each([
  ["112 113 14", 4, "the leaders of terms 2 and 3 both refuse"],
  ["1 2 3", 3, "an empty log gets no vote from a member with an entry"],
  ["111 12 113", 2, "term 3's leader already had a longer log, which term 2's leader cannot have sent"],
  ["112 113 114 15 1", 5, "three of five refuse"],
  ["112 113 14 1", 4, "two of four are no majority"],
  ["11 12", 2, "both of two must vote"],
])("%s has no leader for term %i, because %s", (state, term) => {
  expect(impossibleElection(logsOf(state))?.term).toBe(term);
});

it.each([
  ["Figure 7", "1114455666 111445566 1114 11144556666 111445566677 1114444 11122233333"],
  ["Figure 8(a)", "12 12 1 1 1"],
  ["Figure 8(b)", "12 12 1 1 13"],
  ["Figure 8(c)", "124 12 12 1 13"],
  ["Figure 8(d)", "13 13 13 13 13"],
  ["Figure 8(e)", "124 124 124 1 13"],
  ["an entry that a later leader copied to a majority", "11 11 12"],
  ["the same branches as an impossible three, among five", "112 113 14 1 1"],
  ["empty logs", "  "],
])("%s gets no warning", (_, state) => {
  expect(impossibleElection(logsOf(state))).toBeNull();
});

it("the warning names the term, the logs that refuse and the votes", () => {
  expect(LOGS_MESSAGES.en.impossible(impossibleElection(logsOf("112 113 14"))!, 3, 2)).toMatch(
    /won term 4\..*index 1 of term 1\..*2 other members.*index 3 of term 2; index 3 of term 3.*at most 1 of the 2 votes/,
  );
});
