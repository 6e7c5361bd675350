/** Tests the layout check itself, on small pages with planted defects. */
import { expect, test } from "../harness.ts";
import { layoutDefects } from "./check.ts";

const STYLE = `<!doctype html><style>
  body { font: 16px sans-serif }
  div { position: relative; width: 80px; height: 40px; white-space: nowrap }
  b { position: absolute; left: 10px; top: 2px }
  .ellipsis { overflow: hidden; text-overflow: ellipsis }
</style>`;

test("the layout check reports each kind of defect", async ({ page }) => {
  await page.setContent(`${STYLE}
    <div style="overflow: hidden">Too wide for its box</div>
    <div class="ellipsis" title="Too tall" style="height: 9px">Too tall</div>
    <div style="overflow: hidden; height: 18px">First row<br>Lost row</div>
    <div class="ellipsis">An ellipsis without a title</div>
    <div style="overflow: auto"><b style="left: -20px">Unreachable</b></div>
    <div style="left: -30px">Outside</div>
    <div>One label<b>Another</b></div>
    <div>Behind a card<b style="width: 30px; height: 30px; background: white; pointer-events: none"></b></div>
    <svg style="margin-top: 2000px"><text y="20">Behind a node</text><circle cx="20" cy="20" r="15" /></svg>`);
  expect((await layoutDefects(page)).toSorted()).toEqual([
    "clipped: “An ellipsis without a title”",
    "clipped: “Lost row”",
    "clipped: “Outside”",
    "clipped: “Too tall”",
    "clipped: “Too wide for its box”",
    "clipped: “Unreachable”",
    "covered: “Behind a card” by <b> in “Behind a card”",
    "covered: “Behind a node” by <circle> in “Behind a node”",
    "overlap: “One label” and “Another”",
  ]);
  await page.setContent(`${STYLE}<div role="menu" aria-label="Faults" style="position: fixed; top: -20px"></div>`);
  expect(await layoutDefects(page)).toEqual(["off screen: “Faults”"]);
});

test("the layout check accepts text that is hidden on purpose", async ({ page }) => {
  await page.setContent(`${STYLE}
    <div class="ellipsis" title="An ellipsis with a title">An ellipsis with a title</div>
    <div style="overflow: auto">In a scrollable region<br>2<br>3<br>4</div>
    <div style="overflow: hidden; width: 1px; height: 1px">For screen readers</div>
    <div style="overflow: hidden"><b style="top: 50px">Left out</b></div>
    <div>Under a veil<b style="width: 30px; height: 30px; background: #fff9"></b></div>
    <a style="position: absolute; top: -50px">Skip link</a>
    <div>Visible<b style="opacity: 0">Transparent</b></div>
    <div style="line-height: 0.9">Tightly<br>set lines</div>
    <div>On a card<b style="z-index: -1; width: 30px; height: 30px; background: white"></b></div>
    <div>Under a drawer<b style="position: fixed; top: auto; background: white">The drawer</b></div>`);
  expect(await layoutDefects(page)).toEqual([]);
});
