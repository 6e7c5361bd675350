import { describe, expect, it } from "vitest";
import { KeptWork } from "./kept-work.ts";
import { fakeStorage } from "./testing.ts";

const storage = fakeStorage();

const newTab = () => new KeptWork("work", (stored) => (typeof stored === "string" ? stored : undefined));
const asksBeforeLeaving = (): boolean => !dispatchEvent(new Event("beforeunload", { cancelable: true }));

describe("kept work", () => {
  it("has one version for each tab, also if both began with the same one", () => {
    newTab().save("start");
    const [left, right] = [newTab(), newTab()];
    for (const tab of [left, right]) tab.show(tab.other());
    left.save("left");
    right.save("r");
    right.save("right");
    const next = newTab();
    const offered = [1, 2, 3].map(() => {
      const work = next.other();
      next.show(work);
      return work;
    });
    expect(offered).toEqual(["right", "left", "right"]);
  });

  it("deletes only the version that is shown", () => {
    newTab().save("earlier");
    const tab = newTab();
    tab.save("mine");
    tab.save(undefined);
    tab.save(undefined);
    expect(localStorage.getItem("work")).toBe('["earlier"]');
  });

  it("asks before leaving for as long as the storage is full", () => {
    const tab = newTab();
    storage.isFull = true;
    expect([tab.save("a"), asksBeforeLeaving()]).toEqual([false, true]);
    storage.isFull = false;
    expect([tab.save("ab"), asksBeforeLeaving()]).toEqual([true, false]);
  });
});
