import { computed, signal } from "@preact/signals";
import { segmentsOf } from "./links";

const address = signal(new URL(location.href));

export const currentPath = computed(() => address.value.pathname);

/** Lets plain links within the console change the view without loading the page again. */
export function startRouter(): void {
  addEventListener("popstate", readAddress);
  document.addEventListener("click", (event) => {
    const link = event.target instanceof Element ? event.target.closest("a") : null;
    if (!link || wantsNewTab(event) || link.hash !== "") return;
    if (link.origin !== location.origin || !segmentsOf(link.pathname)) return;
    event.preventDefault();
    navigate(link.href);
  });
}

export function navigate(href: string): void {
  history.pushState(null, "", href);
  readAddress();
  scrollTo(0, 0);
}

/** A filter or a choice that lives in the address, so that a link shows the same. '': not set. */
export function queryValue(name: string): string {
  return address.value.searchParams.get(name) ?? "";
}

export function setQueryValue(name: string, value: string): void {
  const url = new URL(location.href);
  if (value === "") url.searchParams.delete(name);
  else url.searchParams.set(name, value);
  replaceAddress(url.href);
}

/** Unlike `navigate`, it leaves no step for the browser's Back. */
export function replaceAddress(href: string): void {
  history.replaceState(null, "", href);
  readAddress();
}

function readAddress(): void {
  address.value = new URL(location.href);
}

function wantsNewTab({ ctrlKey, metaKey, shiftKey, altKey, button }: MouseEvent): boolean {
  return ctrlKey || metaKey || shiftKey || altKey || button !== 0;
}
