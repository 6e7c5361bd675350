/**
 * @param {string} folder
 * @param {string} names separated by spaces
 */
const filesIn = (folder, names) => names.split(" ").map((name) => `${folder}/${name}.ts`);

const DRAFTER = "arguments callbacks calls forwarding literals origins project-file release statements values wrappers";

/**
 * The code that decides what users are told, and globs for the unit tests that must notice a change in it.
 *
 * @type {Record<string, { mutate: string[], tests: string[] }>}
 */
export const AREAS = {
  diagnosis: {
    mutate: filesIn("engine/verify/search", "default-search diagnosis report-card"),
    tests: ["engine/verify/search/{default-search,diagnosis,report-card}.test.ts"],
  },
  mistakes: {
    mutate: [
      ...filesIn("engine/verify/search/own", "facts ledger limits mistakes problems"),
      ...filesIn("engine/verify/search/own/kinds/expiring", "ledger limits measure mistakes renewal rules"),
      ...filesIn("engine/verify/search/own/kinds/session", "diagnosis ledger measure rules"),
    ],
    tests: ["engine/verify/search/own/**/!(*.slow).test.ts"],
  },
  module: {
    mutate: [
      ...filesIn("app/cli/check", "ignored-options imported installed"),
      ...filesIn("engine/guest/paste", "call-graph coverage entries entry-names evidence imported-clients"),
    ],
    tests: [
      "app/cli/check/{ignored-options,imported,installed}.test.ts",
      "engine/guest/paste/{call-graph,coverage,entr*,evidence,imported-clients}.test.ts",
    ],
  },
  drafts: {
    mutate: filesIn("engine/guest/paste", DRAFTER),
    tests: [`engine/guest/paste/{${DRAFTER.replaceAll(" ", ",")}}.test.ts`],
  },
  check: {
    mutate: filesIn("app/cli/check", "report text"),
    tests: ["app/cli/check/{report,text}.test.ts"],
  },
  marking: {
    mutate: filesIn("app/pages/mark", "hand-in judge-break judge-fix marking relevant-rows report"),
    tests: ["app/pages/mark/!(list).test.ts"],
  },
  "class-list": {
    mutate: filesIn("app/pages/mark", "columns find-links headings list code-pages"),
    tests: ["app/pages/mark/{list,relevant-rows,report}.test.ts"],
  },
  kit: {
    mutate: [
      ...filesIn("app/cli/export", "kit kit-folder kit-url"),
      "app/features/export/kit-zip.ts",
      "app/shared/player/kit.ts",
    ],
    tests: ["app/cli/export/{export,kit}.test.ts"],
  },
  captions: {
    mutate: [
      ...filesIn("app/pages/annotate", "caption-view editor"),
      ...filesIn("app/playback", "link own-story"),
      ...filesIn("app/features/export", "crop posters"),
      "app/cli/export/image-source.ts",
      "engine/story/annotation.ts",
    ],
    tests: [
      "app/pages/annotate/*.test.ts",
      "app/playback/{link,own-story}.test.ts",
      "app/features/export/{clip,crop}.test.ts",
      "app/cli/export/image-source.test.ts",
      "engine/story/annotation.test.ts",
    ],
  },
  embeds: {
    mutate: [
      ...filesIn("app/pages/embed", "options live/model"),
      ...filesIn("app/features/share/embed", "opening run-openings snippets"),
      ...filesIn("app/pages/sandbox", "session session-urls"),
      ...filesIn("app/shared/player", "page policy"),
      "app/shared/url/site.ts",
    ],
    tests: [
      "app/pages/embed/**/*.test.ts",
      "app/features/share/embed/*.test.ts",
      "app/pages/sandbox/session.test.ts",
      "app/shared/{url/site,player/page}.test.ts",
    ],
  },
  stack: {
    mutate: [
      ...filesIn("app/views/stage/stack", "card-models client-model entry-text key-model log-model"),
      ...filesIn("app/views/stage/stack", "marks member-store naming next-request"),
    ],
    tests: ["app/views/live/stack/models.test.ts", "app/views/stage/stack/{models,transcripts}.test.ts"],
  },
  stepping: {
    mutate: [
      ...filesIn("app/views/live/stack", "choices log-facts"),
      "app/views/live/lock/fence-commands.ts",
      "app/views/live/cluster/partition-form.ts",
      "engine/scenario/client-stepping.ts",
    ],
    tests: [
      "app/views/live/{stack/choices,stack/models,lock/buttons,cluster/partition-form}.test.ts",
      "engine/scenario/client-stepping.test.ts",
    ],
  },
  store: {
    mutate: [
      "app/views/live/members/member-facts.ts",
      "app/views/stage/member/model.ts",
      "app/views/stage/stack/queues.ts",
      "engine/systems/etcd/fold/comparisons.ts",
    ],
    tests: [
      "app/views/{live/members,stage/member}/*.test.ts",
      "app/views/stage/stack/queues.test.ts",
      "engine/systems/etcd/fold/comparisons.test.ts",
    ],
  },
  replays: {
    mutate: ["app/views/story/stage/members/model.ts"],
    tests: ["app/views/story/stage/members/model.test.ts"],
  },
  terminals: {
    mutate: ["app/views/live/console/terminals.ts", "engine/systems/etcd/core/ctl/terminal.ts"],
    tests: ["app/views/live/console/terminals.test.ts", "engine/systems/etcd/terminals.test.ts"],
  },
  search: {
    mutate: filesIn("app/pages/learn/search", "listing search spelling words"),
    tests: ["app/pages/learn/search/*.test.ts"],
  },
  pace: {
    mutate: ["app/playback/live/auto-speed.ts", "app/playback/live/course.ts"],
    tests: ["app/playback/live/auto-speed.test.ts", "app/playback/live/live-player.test.ts"],
  },
  cluster: {
    mutate: [
      ...filesIn("app/views/stage/headline", "cluster-status election-news"),
      ...filesIn("app/views/stage/waits", "stalls waits"),
    ],
    tests: ["app/views/stage/headline/{cluster-status,news}.test.ts"],
  },
  headlines: {
    mutate: filesIn(
      "app/views/stage/headline",
      "headline damage-rules lock-rules lock-text store-change store-rules summary",
    ),
    tests: ["app/views/stage/headline/{lock-rules,lock-text,store-rules,summary}.test.ts"],
  },
};
