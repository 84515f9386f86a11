//! No package is made without the engine for JavaScript.
//!
//! An ordinary build only warns if it cannot get QuickJS, so that Faultline installs without npm.

use super::archive::Entry;
use crate::{paths, shell};
use anyhow::{Context, Result, ensure};
use std::path::Path;
use std::process::Command;

/// With this variable, `crates/programs/engine/build/package.rs` fails instead of warning.
pub(super) const REQUIRED_VARIABLE: &str = "FAULTLINE_ENGINE_REQUIRED";
/// An error message of QuickJS, which no other code of the page contains.
const QUICKJS_TEXT: &[u8] = b"invalid regular expression flags";
/// A scenario whose nodes run a program in JavaScript.
const SCENARIO: &str = "examples/own-code.toml";

/// Refuses a site whose WebAssembly does not contain QuickJS.
pub(super) fn check_site(files: &[Entry]) -> Result<()> {
    let has_quickjs = |file: &Entry| {
        file.name.ends_with(".wasm")
            && file.contents.windows(QUICKJS_TEXT.len()).any(|bytes| bytes == QUICKJS_TEXT)
    };
    ensure!(
        files.iter().any(has_quickjs),
        "it has no engine for JavaScript: build it again with `cargo xtask build`"
    );
    Ok(())
}

/// Refuses a program that cannot run JavaScript on this system.
pub(super) fn check_program(program: &Path) -> Result<()> {
    let mut run = Command::new(program);
    run.current_dir(paths::root()).args(["run", SCENARIO, "--log=none"]);
    shell::stdout_of(&mut run).map(drop).context("the program does not run JavaScript")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_site_without_quickjs_is_refused() {
        let page = || Entry::file("page-1.wasm", b"\0asm the simulator");
        let with_text = |name| Entry::file(name, [b"\0asm ", QUICKJS_TEXT, b"\0"].concat());
        assert!(check_site(&[page(), with_text("code-2.wasm")]).is_ok());
        let error = check_site(&[page(), with_text("editor-3.js")]).expect_err("it has no engine");
        assert!(error.to_string().contains("no engine for JavaScript"), "{error}");
    }

    #[cfg(unix)]
    #[test]
    fn a_program_that_fails_to_run_javascript_is_refused() {
        assert!(check_program(Path::new("true")).is_ok());
        let error = check_program(Path::new("false")).expect_err("it fails");
        assert_eq!(error.to_string(), "the program does not run JavaScript");
    }
}
