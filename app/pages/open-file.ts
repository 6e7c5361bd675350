import { FILE_LIMITS } from "../../engine/index.ts";
import { storeFile, STORY_FILE } from "../shared/link/file-handoff.ts";
import { isChallengeFile, isStoryFile } from "../shared/link/run-file.ts";
import { navigate } from "./navigate.ts";

/**
 * A challenge opens on its page, a run with captions as a story, and any other in the sandbox. If storage is blocked, the user at least arrives
 * on a page that accepts the file.
 *
 * @param openHere how this page opens a plain run, if it is the sandbox
 */
export async function openFile(file: Blob, openHere?: (file: Blob) => unknown): Promise<void> {
  const [isStory, isChallenge] = await Promise.all([isStoryFile(file), isChallengeFile(file)]);
  if (!isStory && !isChallenge && openHere !== undefined) return void openHere(file);
  // One byte over the limit is enough for the file to be refused.
  await storeFile(file.slice(0, FILE_LIMITS.bytes + 1)).catch(() => null);
  navigate(isChallenge ? "?challenge#file" : isStory ? `?play${STORY_FILE}` : "?sandbox=raft#file");
}
