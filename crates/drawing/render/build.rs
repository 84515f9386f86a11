//! Lists the files of the bundled typeface for `src/typeface.rs` to include. They are those of an
//! npm package. Where that cannot be had the list is empty, and pictures use the system's fonts.

use faultline_typeface::FACES;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::{env, fs, io};

/// `tests/page/package.json` has the same.
const PACKAGE: &str = "@fontsource/arimo";
const VERSION: &str = "5.3.1";
/// Names a folder whose `node_modules` may have the package. `.cargo/config.toml` sets it.
const PREFIX_VARIABLE: &str = "FAULTLINE_NPM_PREFIX";

fn main() -> io::Result<()> {
    println!("cargo::rerun-if-changed=build.rs");
    let out = PathBuf::from(env::var_os("OUT_DIR").expect("cargo sets it"));
    let installed = env::var_os(PREFIX_VARIABLE).map(PathBuf::from);
    let found = installed.as_deref().and_then(files_in).or_else(|| files_in(&out));
    let mut list = String::from("&[\n");
    if let Some(files) = found.or_else(|| install(&out).and_then(|()| files_in(&out))) {
        for face in &FACES {
            // A copy stays when npm installs its packages anew.
            let copy = out.join(face.file);
            fs::copy(files.join(face.file), &copy)?;
            list += &format!("include_bytes!({copy:?}),\n");
        }
    } else {
        if let Some(folder) = installed {
            println!("cargo::rerun-if-changed={}", folder.display());
        }
        println!("cargo::rerun-if-env-changed=PATH");
        println!("cargo::warning=Pictures will use the system's fonts: npm gave no {PACKAGE}.");
    }
    fs::write(out.join("files.rs"), list + "]\n")
}

/// The folder with the fonts, if the pinned version is installed here.
fn files_in(prefix: &Path) -> Option<PathBuf> {
    let package = prefix.join("node_modules").join(PACKAGE);
    let manifest = fs::read_to_string(package.join("package.json")).ok()?;
    manifest.contains(&format!("\"version\": \"{VERSION}\"")).then(|| package.join("files"))
}

/// Nothing of the package runs, and it has no dependencies.
fn install(folder: &Path) -> Option<()> {
    let is_offline = env::var("CARGO_NET_OFFLINE").is_ok_and(|value| value == "true");
    let mut npm = Command::new(if cfg!(windows) { "npm.cmd" } else { "npm" });
    npm.args(["install", &format!("{PACKAGE}@{VERSION}"), "--ignore-scripts", "--no-save"]);
    npm.args(["--no-audit", "--no-fund", "--no-update-notifier"]);
    npm.args(["--fetch-retries=0", "--fetch-timeout=30000"]);
    npm.arg(if is_offline { "--offline" } else { "--prefer-offline" });
    npm.arg("--prefix").arg(folder).current_dir(folder);
    // Cargo reads the standard output as instructions.
    npm.stdin(Stdio::null()).stdout(Stdio::null()).status().ok()?.success().then_some(())
}
