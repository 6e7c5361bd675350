/** The diagram's canvas. It redraws on changes and handles wheel, pinch and drag, all outside React. */
import { select } from "d3-selection";
import { type D3ZoomEvent, zoom, zoomIdentity } from "d3-zoom";
import { prepareCanvas } from "../../shared/ui/canvas.ts";
import { onPaletteChange, palette } from "../../shared/ui/palette.ts";
import { canvasRenderer } from "./draw/canvas-renderer.ts";
import { drawDiagram } from "./draw/diagram.ts";
import type { XY } from "./draw/renderer.ts";
import { overviewScale } from "./draw/time-axis.ts";
import { eventAt, heightFor, type DrawContext } from "./draw/context.ts";
import type { DiagramModel } from "./model.ts";

export class DiagramCanvas {
  readonly #canvas: HTMLCanvasElement;
  readonly #model: DiagramModel;
  readonly #onDrawn: (ctx: DrawContext, scale: number) => void;
  #ctx: DrawContext | null = null;
  /** Greater than 1 on a large screen. */
  #scale = 1;
  #frame = 0;

  constructor(canvas: HTMLCanvasElement, model: DiagramModel, onDrawn: (ctx: DrawContext, scale: number) => void) {
    canvas.getContext("2d", { alpha: false }); // an opaque canvas needs no blending
    this.#canvas = canvas;
    this.#model = model;
    this.#onDrawn = onDrawn;
  }

  setUp(): () => void {
    const redraw = (): void => void (this.#frame ||= requestAnimationFrame(() => this.#draw()));
    const sizes = new ResizeObserver(redraw);
    const offs = [this.#model.store.subscribe(redraw), onPaletteChange(redraw)];
    const canvas = select(this.#canvas)
      .call(this.#createZoom())
      .on("dblclick.zoom", null)
      .on("wheel.easel", (event: WheelEvent) => this.#onSidewaysWheel(event), { passive: false })
      .on("click.easel", (event: MouseEvent) => this.#onClick(event))
      .on("pointermove.easel", (event: PointerEvent) => this.#onHover(event));
    this.#draw();
    sizes.observe(this.#canvas);
    return () => {
      for (const off of offs) off();
      sizes.disconnect();
      cancelAnimationFrame(this.#frame);
      canvas.on(".zoom .easel", null);
    };
  }

  #draw(): void {
    this.#frame = 0;
    const { charted, ...state } = this.#model.state;
    const { clientWidth, clientHeight } = this.#canvas;
    const context = prepareCanvas(this.#canvas, clientWidth, clientHeight);
    if (charted === null || context === null || clientWidth === 0) return;
    this.#scale = Math.max(
      1,
      Math.min(1.35, clientWidth / 1400, clientHeight / Math.max(560, heightFor(charted.reader.chart))),
    );
    const [colors, frame] = [
      palette(),
      { x: 0, y: 0, width: clientWidth / this.#scale, height: clientHeight / this.#scale },
    ];
    context.globalAlpha = 1;
    context.fillStyle = colors.paper;
    context.fillRect(0, 0, clientWidth + 1, clientHeight + 1);
    context.scale(this.#scale, this.#scale);
    this.#ctx = drawDiagram({ ...charted, ...state }, canvasRenderer(context, colors.font), colors, frame);
    this.#onDrawn(this.#ctx, this.#scale);
  }

  /** The model owns the window, since keys and questions also move it. Only changes of d3's transform are used. */
  #createZoom() {
    let last = zoomIdentity;
    return zoom<HTMLCanvasElement, unknown>()
      .clickDistance(4)
      .filter((event: MouseEvent | TouchEvent) => {
        if (event instanceof WheelEvent) return !isSideways(event);
        const pointer = "touches" in event ? event.touches[0] : event.button === 0 && event;
        return typeof pointer === "object" && this.#overviewAt(this.#pointOf(pointer)) === null;
      })
      .on("zoom", ({ transform }: D3ZoomEvent<HTMLCanvasElement, unknown>) => {
        const [factor, shift] = [transform.k / last.k, transform.applyX(last.invertX(0))];
        // The zoom's fixed point. The view must not drift once the zoom limit is reached.
        const still =
          Math.abs(factor - 1) > 1e-3 ? Math.max(0, Math.min(shift / (1 - factor), this.#canvas.clientWidth)) : 0;
        this.#model.move(factor, this.#plotFractionAt(still), this.#plotFractionAt(still * factor + shift));
        // With many lanes the dialog is taller than the screen, so a drag also scrolls vertically.
        if (transform.k === 1) this.#canvas.closest("dialog")?.scrollBy(0, -transform.y);
        last = transform;
      })
      .on("end", () => select(this.#canvas).property("__zoom", (last = zoomIdentity)));
  }

  #onSidewaysWheel(event: WheelEvent): void {
    if (!isSideways(event)) return;
    event.preventDefault();
    this.#model.move(1, this.#plotFractionAt(event.deltaX || event.deltaY), this.#plotFractionAt(0));
  }

  #onClick(event: MouseEvent): void {
    const [ctx, point] = [this.#ctx, this.#pointOf(event)];
    if (ctx === null) return;
    const [whole, picked] = [this.#overviewAt(point), eventAt(ctx, point)];
    if (whole !== null) this.#model.centre(whole);
    const at = Math.max(ctx.shown.from + 1, Math.min(ctx.instant(point[0]), ctx.shown.to - 1));
    this.#model.go(whole ?? at, picked);
  }

  #onHover(event: PointerEvent): void {
    const point = this.#pointOf(event);
    const whole = this.#overviewAt(point);
    if (event.buttons === 1 && whole !== null) this.#model.centre(whole);
    if (event.buttons !== 0 || this.#ctx === null) return;
    const [{ reader, narrator }, under] = [this.#ctx, eventAt(this.#ctx, point)];
    this.#canvas.title = reader.has(under) ? narrator.event(under) : "";
    this.#canvas.style.cursor = under !== 0 || whole !== null ? "pointer" : "";
  }

  #overviewAt([x, y]: XY): number | null {
    return this.#ctx !== null && y >= this.#ctx.overview.y ? overviewScale(this.#ctx).invert(x) : null;
  }

  #pointOf({ clientX, clientY }: Pick<Touch, "clientX" | "clientY">): XY {
    const { left, top } = this.#canvas.getBoundingClientRect();
    return [(clientX - left) / this.#scale, (clientY - top) / this.#scale];
  }

  #plotFractionAt(pixel: number): number {
    const { x = 0, width = 1 } = this.#ctx?.plot ?? {};
    return (pixel / this.#scale - x) / width;
  }
}

function isSideways({ deltaX, deltaY, shiftKey }: WheelEvent): boolean {
  return shiftKey || Math.abs(deltaX) > Math.abs(deltaY);
}
