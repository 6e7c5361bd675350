import { loadOnce } from "../boundary/load-once.ts";

export const loadSliderViews = loadOnce(() => import("./index.ts"));
