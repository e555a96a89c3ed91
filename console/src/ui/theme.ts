import { computed, effect, signal } from "@preact/signals";

export const themes = ["system", "light", "dark"] as const;
type Theme = (typeof themes)[number];

const storageKey = "covey-theme";
const systemQuery = matchMedia("(prefers-color-scheme: dark)");
const systemIsDark = signal(systemQuery.matches);

export const theme = signal<Theme>(themes.find((one) => one === storedTheme()) ?? "system");

export const isDark = computed(() =>
  theme.value === "system" ? systemIsDark.value : theme.value === "dark",
);

export function startTheme(): void {
  systemQuery.addEventListener("change", ({ matches }) => {
    systemIsDark.value = matches;
  });
  effect(() => {
    document.documentElement.style.colorScheme = isDark.value ? "dark" : "light";
  });
}

export function chooseTheme(chosen: Theme): void {
  theme.value = chosen;
  localStorage.setItem(storageKey, chosen);
}

function storedTheme(): string | null {
  return localStorage.getItem(storageKey);
}
