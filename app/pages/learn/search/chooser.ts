/** Keeps the chooser's answers in the URL, so that a recommendation can be shared and survives Back. */
import { setQuery } from "../../../shared/url/location.ts";
import { all, queryValue } from "./document.ts";

export function initChooser(): void {
  for (const radio of all<HTMLInputElement>(".chooser input")) {
    radio.checked ||= queryValue(radio.name) === radio.value;
    radio.addEventListener("change", () => setQuery({ [radio.name]: radio.value }));
  }
}
