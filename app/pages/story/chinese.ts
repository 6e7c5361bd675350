/** A lesson's Chinese words. They have a module of their own here, so that the build can name their files in its page. */
export { STORY_MESSAGES } from "../../views/stage/words/messages.ts";
