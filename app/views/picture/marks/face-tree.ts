/** Walks a scene's faces in the order in which they are painted, so that a painter cannot leave one out. */
import type { Face, Mark } from "./marks.ts";

/** Calls `visit` for each face, with the results of the faces among its fields. */
export function foldFaces<Result>(
  tree: unknown,
  visit: (face: Face, inner: readonly Result[]) => Result,
): readonly Result[] {
  if (typeof tree !== "object" || tree === null) return [];
  const { marks, ...fields } = tree as Partial<Face>;
  const inner = Object.values(fields).flatMap((field) => foldFaces(field, visit));
  return marks === undefined ? inner : [visit({ ...fields, marks }, inner)];
}

/** From the bottom to the top. The page calls this while it moves, so it copies nothing. */
export function marksIn(tree: unknown, found: Mark[] = []): readonly Mark[] {
  if (typeof tree !== "object" || tree === null) return found;
  const { marks } = tree as Partial<Face>;
  if (marks !== undefined) found.push(...marks);
  for (const field of Object.values(tree)) if (field !== marks) marksIn(field, found);
  return found;
}
