import { BASELINE, type Paint, type Renderer, type CanvasTextStyle } from "./renderer.ts";

const shapes = new Map<string, Path2D>();
const WIDTHS_KEPT = 5_000;
/** Every frame measures nearly the same labels, and measuring needs a change of font. */
const widths = new Map<string, number>();

export function canvasRenderer(context: CanvasRenderingContext2D, family: string): Renderer {
  // Setting a canvas font is slow, even to the same value.
  let font = "";
  const fontOf = ({ bold, size }: CanvasTextStyle): string => `${bold ? 600 : 400} ${size}px ${family}`;
  const setType = (type: CanvasTextStyle): void => {
    const wanted = fontOf(type);
    if (wanted !== font) context.font = font = wanted;
  };
  const paintWith = ({ fill, stroke, width = 1, dash = [], alpha = 1 }: Paint, path?: Path2D): void => {
    context.globalAlpha = alpha;
    if (fill !== undefined) {
      context.fillStyle = fill;
      if (path) context.fill(path);
      else context.fill();
    }
    if (stroke === undefined) return;
    context.strokeStyle = stroke;
    context.lineWidth = width;
    context.setLineDash(dash);
    if (path) context.stroke(path);
    else context.stroke();
  };
  context.lineJoin = "round";
  return {
    line(points, paint) {
      context.beginPath();
      for (const [x, y] of points) context.lineTo(x, y);
      paintWith(paint);
    },
    box({ x, y, width, height }, paint, radius = 0) {
      context.beginPath();
      context.roundRect(x, y, width, height, radius);
      paintWith(paint);
    },
    boxes(boxes, { fill = "", alpha = 1 }) {
      context.globalAlpha = alpha;
      context.fillStyle = fill;
      for (const { x, y, width, height } of boxes) context.fillRect(x, y, width, height);
    },
    shape(path, [x, y], scale, paint) {
      if (!shapes.has(path)) shapes.set(path, new Path2D(path));
      context.save();
      context.transform(scale, 0, 0, scale, x, y);
      paintWith(paint, shapes.get(path));
      context.restore();
    },
    text(text, [x, y], type) {
      setType(type);
      context.globalAlpha = 1;
      context.fillStyle = type.fill;
      context.textAlign = type.centred ? "center" : "left";
      context.fillText(text, x, y + BASELINE * type.size);
    },
    measure(text, type) {
      const key = `${fontOf(type)} ${text}`;
      const known = widths.get(key);
      if (known !== undefined) return known;
      setType(type);
      const { width } = context.measureText(text);
      if (widths.size >= WIDTHS_KEPT) widths.clear();
      // While a font loads, the width is that of its fallback.
      if (document.fonts.status === "loaded") widths.set(key, width);
      return width;
    },
    clipped({ x, y, width, height }, draw) {
      const before = font;
      context.save();
      context.beginPath();
      context.rect(x, y, width, height);
      context.clip();
      draw();
      context.restore();
      font = before;
    },
  };
}
