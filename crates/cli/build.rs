//! Sets the size of the stack on Windows.
//!
//! With the feature `page`, lists the files of the built page for `src/page.rs` to include.
//!
//! They are those in the folder that `FAULTLINE_SITE` names. Without it the page is built, by
//! `cargo xtask build` in a copy of the repository: `cargo install --git` has the original in
//! cargo's home, where nothing may be written.

use faultline_site::{SITE_VARIABLE, Site};
use std::error::Error;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode};
use std::{env, fs, io};

type Result<T> = std::result::Result<T, Box<dyn Error>>;

/// Folders with what is built or installed.
const BUILT: [&str; 3] = ["target", "dist", "node_modules"];

/// How the names of the variables begin that describe this build. The page has another target and
/// other profiles, and its build scripts would take these features for their own.
const OF_THIS_BUILD: [&str; 15] = [
    "CARGO_BUILD_RUSTFLAGS",
    "CARGO_BUILD_TARGET",
    "CARGO_CFG_",
    "CARGO_ENCODED_RUSTFLAGS",
    "CARGO_FEATURE_",
    "CARGO_MAKEFLAGS",
    "CARGO_MANIFEST_",
    "CARGO_PKG_",
    "CARGO_PROFILE_",
    "CLIPPY_",
    "FAULTLINE_TOOLS",
    "OUT_DIR",
    "RUSTC_LINKER",
    "RUSTC_WORKSPACE_WRAPPER",
    "RUSTFLAGS",
];

/// The stack of the main thread on Linux and macOS, where the limits on nested input are tested.
const STACK_BYTES: usize = 8 << 20;

fn main() -> ExitCode {
    println!("cargo::rerun-if-changed=build.rs");
    set_stack_size();
    if env::var_os("CARGO_FEATURE_PAGE").is_some()
        && let Err(error) = list_page()
    {
        eprintln!("error: {error}");
        return ExitCode::FAILURE;
    }
    ExitCode::SUCCESS
}

/// On Windows the linker decides the size, and Microsoft's gives the main thread only 1 MiB.
fn set_stack_size() {
    let target = |name| env::var(name).unwrap_or_default();
    let argument = match (&*target("CARGO_CFG_TARGET_OS"), &*target("CARGO_CFG_TARGET_ENV")) {
        ("windows", "msvc") => format!("/STACK:{STACK_BYTES}"),
        ("windows", _) => format!("-Wl,--stack,{STACK_BYTES}"),
        _ => return,
    };
    println!("cargo::rustc-link-arg-bins={argument}");
}

fn list_page() -> Result<()> {
    println!("cargo::rerun-if-env-changed={SITE_VARIABLE}");
    let out = PathBuf::from(env::var_os("OUT_DIR").ok_or("cargo sets OUT_DIR")?);
    let root = env::current_dir()?.ancestors().nth(2).ok_or("this is crates/cli")?.to_owned();
    let folder = match env::var_os(SITE_VARIABLE).filter(|folder| !folder.is_empty()) {
        Some(folder) => {
            let folder = root.join(folder);
            println!("cargo::rerun-if-changed={}", folder.display());
            folder
        }
        None => build_page(&root, &out)?,
    };
    if !folder.join("index.html").is_file() {
        return Err(format!("{} has no index.html: it is not the site", folder.display()).into());
    }
    let mut list = String::from("&[\n");
    for name in Site::in_folder(&folder).names()? {
        list.push_str(&format!("({name:?}, include_bytes!({:?})),\n", folder.join(&name)));
    }
    Ok(fs::write(out.join("page_files.rs"), list + "]\n")?)
}

/// Gives the folder with the site.
fn build_page(root: &Path, out: &Path) -> Result<PathBuf> {
    let copy = out.join("source");
    if copy.exists() {
        fs::remove_dir_all(&copy)?;
    }
    copy_sources(root, &copy, out)?;
    let mut cargo = Command::new(env::var_os("CARGO").ok_or("cargo sets CARGO")?);
    cargo.args(["run", "--quiet", "--locked", "--package", "xtask", "--", "build"]);
    for (name, _) in env::vars_os() {
        if OF_THIS_BUILD.iter().any(|start| name.to_string_lossy().starts_with(start)) {
            cargo.env_remove(name);
        }
    }
    // The cargo that runs this script has locked its own folders, whatever settings name them.
    let target = out.join("target");
    cargo.env("CARGO_TARGET_DIR", &target).env("CARGO_BUILD_BUILD_DIR", &target);
    // Cargo reads the standard output as instructions.
    cargo.env("CARGO_INCREMENTAL", "0").current_dir(&copy).stdout(io::stderr());
    match cargo.status()?.success() {
        true => Ok(copy.join("dist")),
        false => Err("the page did not build; the reason is above".into()),
    }
}

/// Copies all but hidden files and what is built. `out` may lie in a target folder of any name.
fn copy_sources(from: &Path, to: &Path, out: &Path) -> io::Result<()> {
    fs::create_dir_all(to)?;
    for entry in fs::read_dir(from)? {
        let entry = entry?;
        let (path, name) = (entry.path(), entry.file_name().to_string_lossy().into_owned());
        if name.starts_with('.') || BUILT.contains(&name.as_str()) || out.starts_with(&path) {
            continue;
        }
        match entry.file_type()? {
            kind if kind.is_dir() => copy_sources(&path, &to.join(name), out)?,
            kind if kind.is_file() => {
                println!("cargo::rerun-if-changed={}", path.display());
                fs::copy(&path, to.join(name))?;
            }
            _ => {}
        }
    }
    Ok(())
}
