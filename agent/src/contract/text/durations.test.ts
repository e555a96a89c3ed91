import { formatDuration, formatRelative } from "./durations";

const second = 1000;
const minute = 60 * second;
const hour = 60 * minute;

test.each([
  [3.5 * hour, "in 3 h"],
  [119 * minute, "in 119 min"],
  [49 * hour, "in 2 d"],
  [1500, "now"],
  [-90 * second, "90 s ago"],
  [-5 * minute, "5 min ago"],
  [-1999, "just now"],
  [-2000, "2 s ago"],
])("%d ms from now is %s", (ms, words) => {
  expect(formatRelative(1e12 + ms, 1e12)).toBe(words);
});

test.each([
  [420, "0.4 s"],
  [9949, "9.9 s"],
  [9950, "10 s"],
  [59_600, "1 min"],
  [61 * second, "1 min 1 s"],
  [hour, "1 h"],
  [125 * minute + 7 * second, "2 h 5 min"],
  [49 * hour, "2 d 1 h"],
  [-5, "0.0 s"],
])("%d ms are %s", (ms, words) => {
  expect(formatDuration(ms)).toBe(words);
});
