// The rules for all JavaScript of the repository; `cargo xtask lint-scripts` names the files.

import js from "@eslint/js";
import globals from "globals";

export default [
  js.configs.recommended,
  {
    // A test runs in Node and sends functions to a page, so a file may use the names of both.
    languageOptions: { globals: { ...globals.browser, ...globals.node } },
    linterOptions: { reportUnusedDisableDirectives: "error" },
    rules: { "max-lines-per-function": ["error", { max: 70 }] },
  },
];
