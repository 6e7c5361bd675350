import { BASELINE, type Paint, type Renderer, type CanvasTextStyle } from "./renderer.ts";

const shapes = new Map<string, Path2D>();

export function canvasRenderer(context: CanvasRenderingContext2D, family: string): Renderer {
  // Setting a canvas font is slow, even to the same value.
  let font = "";
  const setType = ({ bold, size }: CanvasTextStyle): void => {
    const wanted = `${bold ? 600 : 400} ${size}px ${family}`;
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
      setType(type);
      return context.measureText(text).width;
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
