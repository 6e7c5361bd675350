const provided = {
  // @ts-expect-error The package has no types.
  URL: require("core-js-pure/stable/url"),
  // @ts-expect-error The package has no types.
  URLSearchParams: require("core-js-pure/stable/url-search-params"),
};

Object.assign(globalThis, provided);
Object.assign(require("node:url"), provided);
