/** The words by which the parts of a pasted table are recognised, in English and Chinese. */

const anyOf = (words: string): RegExp => new RegExp(`^(?:${words})$`, "iu");

const INDEX = String.raw`(?:(?:log|entry)[ _-]?)?(?:index(?:es)?|indices|idx|pos(?:ition)?|slot)|#|no\.|(?:日志)?(?:索引号?|下标|序号|位置)`;
const MEMBER = "(?:server|node|member|peer|replica|machine|name)s?(?: id)?|id|服务器|节点|成员";
const LOG = "logs?|(?:log )?entr(?:y|ies)|(?:log )?terms|日志|条目|日志条目";
const STATE = String.raw`current[ _]?term|commit(?:[ _]?index|ted)?|voted[ _]?for|(?:next|match)[ _]?index|last[ _]?(?:applied|(?:log[ _]?)?(?:term|index))|role|state|当前任期|提交索引|角色|状态`;

/** The source of a pattern for what a table says that a member is. */
export const ROLE = "(?:(?:old|new|current|former|stale|possible) )?(?:leader|followers?|candidate)";

/** The label of a row of indexes, which may share its cell with the heading of the labels, as in "Server \ Index". */
export const INDEX_WORD = anyOf(
  String.raw`[([]?(?:(?:${MEMBER})\s*[/\\]\s*)?(?:${INDEX})(?:\s*[/\\]\s*(?:${MEMBER}))?[)\]]?\s*[:=→]?`,
);
/** A heading above the labels. Unlike "index", it could also be a member's label. */
export const CORNER_WORD = anyOf(`${MEMBER}|${LOG}|i`);
export const LOG_WORD = anyOf(String.raw`(?:${LOG})(?:\s*\(.*\))?`);
/** A server's other variables, which tables list beside its log. */
export const STATE_WORD = anyOf(STATE);
export const TERM_WORD = anyOf("term|任期");
/** The heading of one index's column. Its group is the index. */
export const INDEX_CELL = anyOf(String.raw`(?:(?:${INDEX}|entry|条目|i)[ =]?)?(\d+)`);
/** A label that nobody would take for a title. */
export const MEMBER_NAME = anyOf(
  String.raw`[([]?(?:\p{L}|\d|(?:[a-z]|srv|${MEMBER}|follower)[ _-]?\d|(?:${MEMBER}|follower) \p{L})[)\].]?|(?:\p{L}+ )?(?:leader|follower|candidate)|领导者|跟随者\d?`,
);
export const LOGS_TITLE = anyOf(
  String.raw`(?:(?:the|raft|initial|current|server|cluster) )*(?:logs?|servers|nodes|members|cluster|state|entries)|(?:初始|各?节点的?|各?服务器的?)?日志`,
);
export const CAPTION =
  /^(?:(?:figure|fig|table|exercise|question|problem|quiz|example|slide|homework|lecture|scenario)(?![a-z])|[图表例]\s*\d|练习|习题|问题|第\s*\S+\s*题)/iu;
/** What a table has in the place of an entry that is absent. */
export const PLACEHOLDER = anyOf("[-–—−_]+|[.·∅⊥空无]|empty|none");
