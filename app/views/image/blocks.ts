/** Lays out an image whose height follows from its content. Text wraps, and is never cut. */
import type { Shapes } from "../../shared/draw/svg.ts";
import { text, type TextStyle, wrap } from "./text.ts";

export interface Block {
  readonly height: number;
  readonly draw: (top: number) => Shapes;
}

export interface Column {
  readonly x: number;
  readonly width: number;
}

const LINE_HEIGHT = 1.32;

export const space = (height: number): Block => ({ height, draw: () => null });

/** A block that is not shown keeps its room. */
export const shownIf = (isShown: boolean, block: Block): Block => (isShown ? block : space(block.height));

export function paragraph(content: string, { x, width }: Column, type: TextStyle): Block {
  const lines = wrap(content.replaceAll(/[ \t\n\r]+/g, " ").trim(), { ...type, room: width });
  const pitch = type.size * LINE_HEIGHT;
  return {
    height: lines.length * pitch,
    draw: (top) => lines.map((line, i) => text(line, x, top + (i + 0.5) * pitch, type)),
  };
}

export function stacked(blocks: readonly Block[], gap = 0): Block {
  let height = -gap;
  const placed = blocks.map((block) => {
    const offset = height + gap;
    height = offset + block.height;
    return { block, offset };
  });
  return { height: Math.max(0, height), draw: (top) => placed.map(({ block, offset }) => block.draw(top + offset)) };
}

export function sideBySide(blocks: readonly Block[]): Block {
  return {
    height: Math.max(0, ...blocks.map(({ height }) => height)),
    draw: (top) => blocks.map(({ draw }) => draw(top)),
  };
}

export interface FlowItem {
  readonly width: number;
  readonly at: (x: number) => Block;
}

/** Fills one line after another. */
export function flowed(items: readonly FlowItem[], { x, width }: Column, gap: number): Block {
  const lines: Block[][] = [];
  let used = Infinity;
  for (const item of items) {
    if (used + item.width > width) {
      lines.push([]);
      used = 0;
    }
    lines.at(-1)?.push(item.at(x + used));
    used += item.width + gap;
  }
  return stacked(lines.map(sideBySide), 3);
}
