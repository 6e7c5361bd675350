/** Its words are in zh-labs.ts and in the folders of the locks. */
export const zhLabHazards = {};
