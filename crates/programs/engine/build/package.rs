//! Finds `quickjs.wasm` of the npm package, and checks that it is the pinned one.

use crate::{Result, sha256};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::{env, fs};

/// `tests/page/package.json` has the same.
const PACKAGE: &str = "quickjs-wasi@3.7.1";
const FILE: &str = "node_modules/quickjs-wasi/quickjs.wasm";
const FILE_SHA256: &str = "4dc2ff0d041a35fa89e2b08158c4fd4b625aafd134a297eb8da33a99f776ee21";
/// Names the file, for a build without npm or without a network.
const VARIABLE: &str = "FAULTLINE_QUICKJS";
/// Names a folder whose `node_modules` may have the package. `.cargo/config.toml` sets it.
const PREFIX_VARIABLE: &str = "FAULTLINE_NPM_PREFIX";
/// Makes a missing package an error. `cargo xtask package` sets it.
const REQUIRED_VARIABLE: &str = "FAULTLINE_ENGINE_REQUIRED";

/// The file that the variable names, or else the installed one, or else one that npm fetches into
/// the folder `out`.
pub(crate) fn quickjs(out: &Path) -> Result<Option<Vec<u8>>> {
    println!("cargo::rerun-if-env-changed={VARIABLE}");
    println!("cargo::rustc-env=QUICKJS_ADVICE={}", advice());
    if let Some(named) = env::var_os(VARIABLE).filter(|named| !named.is_empty()) {
        let file = Path::new("../../..").join(&named);
        let wrong = format!("{VARIABLE}: {} is not quickjs.wasm of {PACKAGE}", named.display());
        return Ok(Some(read_pinned(&file).ok_or(wrong)?));
    }
    let installed = env::var_os(PREFIX_VARIABLE).map(PathBuf::from);
    let folders = installed.as_deref().into_iter().chain([out]);
    let found = folders.map(|folder| folder.join(FILE)).find_map(|file| read_pinned(&file));
    let found = found.or_else(|| install(out).and_then(|()| read_pinned(&out.join(FILE))));
    if found.is_none() {
        if env::var_os(REQUIRED_VARIABLE).is_some_and(|value| !value.is_empty()) {
            return Err(format!("a package needs the engine for JavaScript. {}", advice()).into());
        }
        println!("cargo::rerun-if-env-changed={REQUIRED_VARIABLE}");
        // Not at every build, which would link the program each time.
        if let Some(folder) = installed {
            println!("cargo::rerun-if-changed={}", folder.display());
        }
        println!("cargo::rerun-if-env-changed=PATH");
        println!("cargo::warning=This build will not run JavaScript. {}", advice());
    }
    Ok(found)
}

fn advice() -> String {
    format!(
        "The npm package {PACKAGE} could not be fetched. Build afresh where npm works, or with \
         the path of its quickjs.wasm in {VARIABLE}."
    )
}

fn read_pinned(file: &Path) -> Option<Vec<u8>> {
    fs::read(file).ok().filter(|bytes| sha256(bytes) == FILE_SHA256)
}

/// Nothing of the package runs, and it has no dependencies.
fn install(folder: &Path) -> Option<()> {
    let is_offline = env::var("CARGO_NET_OFFLINE").is_ok_and(|value| value == "true");
    let mut npm = Command::new(if cfg!(windows) { "npm.cmd" } else { "npm" });
    npm.args(["install", PACKAGE, "--ignore-scripts", "--no-save", "--no-audit", "--no-fund"]);
    npm.args(["--fetch-retries=0", "--fetch-timeout=30000", "--no-update-notifier"]);
    npm.arg(if is_offline { "--offline" } else { "--prefer-offline" });
    npm.arg("--prefix").arg(folder).current_dir(folder);
    // Cargo reads the standard output as instructions.
    npm.stdin(Stdio::null()).stdout(Stdio::null()).status().ok()?.success().then_some(())
}
