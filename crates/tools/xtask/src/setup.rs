//! Installs what is missing, at pinned versions, inside the project.

use crate::{browser, build_fingerprint, paths, shell};
use anyhow::{Context, Result, bail};
use std::fs;
use std::path::Path;

const CARGO_FUZZ_VERSION: &str = "0.13.2";
/// As in `Trunk.toml`.
const TRUNK_VERSION: &str = "0.22.1";
/// As in `Cargo.toml`.
const WASM_BINDGEN_VERSION: &str = "0.2.132";
/// As in `tests/page/package.json`.
const NODE_VERSION_MIN: &str = "26";
/// The rustup components that the tests need.
const RUSTUP_COMPONENTS: [&str; 2] = ["rustfmt", "clippy"];
/// The target of the page.
pub(crate) const WASM_TARGET: &str = "wasm32-unknown-unknown";
/// A target without an operating system: code that compiles for it uses no clock, file or thread.
pub(crate) const NO_STD_TARGET: &str = "x86_64-unknown-none";
/// Tools need no optimisation: these settings halve their compile time.
const FAST_BUILD_ENV: [(&str, &str); 4] = [
    ("CARGO_PROFILE_RELEASE_LTO", "off"),
    ("CARGO_PROFILE_RELEASE_OPT_LEVEL", "1"),
    ("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "32"),
    ("CARGO_PROFILE_RELEASE_DEBUG", "false"),
];

/// Installs what all commands need.
pub(crate) fn install_all() -> Result<()> {
    install_for_page()?;
    install_for_tests()?;
    browser::find_or_install()?;
    browser::others::variables()?;
    eprintln!("Everything is set up.");
    Ok(())
}

/// Installs what building the page needs.
pub(crate) fn install_for_page() -> Result<()> {
    // Asked for first, so that a missing Node is reported before minutes of compiling.
    check_node()?;
    install_target(WASM_TARGET)?;
    install_node_packages()
}

/// Installs what fuzzing needs.
pub(crate) fn install_for_fuzz() -> Result<()> {
    install_cargo_tool("cargo-fuzz", "cargo-fuzz", CARGO_FUZZ_VERSION, &["--locked"])
}

/// Installs Trunk and wasm-bindgen, unless they are on the path. Without the second, Trunk would
/// download a program from GitHub.
pub(crate) fn install_for_trunk() -> Result<()> {
    if version_of("trunk").as_deref() != Some(TRUNK_VERSION) {
        install_cargo_tool("trunk", "trunk", TRUNK_VERSION, &["--locked"])?;
    }
    if version_of("wasm-bindgen").as_deref() != Some(WASM_BINDGEN_VERSION) {
        // Only its test runner needs the default feature, TLS. Its lock file would ask for the
        // crates of TLS all the same, and the crate that does the work is pinned without it.
        let options = ["--no-default-features", "--bin", "wasm-bindgen"];
        install_cargo_tool("wasm-bindgen-cli", "wasm-bindgen", WASM_BINDGEN_VERSION, &options)?;
    }
    Ok(())
}

/// Installs what the tests need.
pub(crate) fn install_for_tests() -> Result<()> {
    check_node()?;
    // The page is linted for its own target.
    install_target(WASM_TARGET)?;
    install_target(NO_STD_TARGET)?;
    for component in RUSTUP_COMPONENTS {
        let name = component.strip_prefix("rust").unwrap_or(component);
        let probe = shell::capture(shell::command("cargo").args([name, "--version"]))?;
        if !probe.status.success() {
            eprintln!("Installing {component}");
            let mut rustup = shell::command("rustup");
            shell::run_quietly(rustup.args(["component", "add", component]), component)?;
        }
    }
    install_node_packages()
}

/// Whether the compiler is newer than the one that the workflow uses.
pub(crate) fn has_newer_compiler() -> Result<bool> {
    let (found, wanted) = compiler_versions()?;
    Ok(major_minor(&found) > major_minor(&wanted))
}

/// The version that is installed, and the one that `Cargo.toml` asks for.
pub(crate) fn compiler_versions() -> Result<(String, String)> {
    let manifest =
        fs::read_to_string(paths::in_repo("Cargo.toml")).context("Cargo.toml is missing")?;
    let line = manifest.lines().find_map(|line| line.strip_prefix("rust-version = "));
    let wanted = line.context("Cargo.toml names no rust-version")?.trim_matches('"');
    let told = shell::stdout_of(shell::command("rustc").arg("--version"))?;
    let found = told.split_whitespace().nth(1).unwrap_or("");
    Ok((found.to_owned(), wanted.to_owned()))
}

/// Checks that Node and npm are installed, and that Node is new enough.
fn check_node() -> Result<()> {
    let told = shell::stdout_of(shell::command("node").arg("--version"))?;
    check_node_version(&told)?;
    shell::stdout_of(shell::command("npm").arg("--version")).map(drop)
}

/// `told` is the output of `node --version`, such as `v26.1.0`.
fn check_node_version(told: &str) -> Result<()> {
    let found = told.trim_start_matches('v');
    if major_minor(found) < major_minor(NODE_VERSION_MIN) {
        bail!(
            "Node {found} is too old, {NODE_VERSION_MIN} or newer is needed: see https://nodejs.org"
        );
    }
    Ok(())
}

/// Turns `1.100.0-nightly` into two numbers that can be compared.
fn major_minor(version: &str) -> (u32, u32) {
    let mut numbers = version.split(['.', '-']).map_while(|number| number.parse().ok());
    (numbers.next().unwrap_or(0), numbers.next().unwrap_or(0))
}

/// Installs a compilation target, also where rustup does not do it automatically.
fn install_target(name: &str) -> Result<()> {
    let sysroot = shell::stdout_of(shell::command("rustc").args(["--print", "sysroot"]))?;
    if Path::new(&sysroot).join("lib/rustlib").join(name).is_dir() {
        return Ok(());
    }
    eprintln!("Installing the compilation target {name}");
    shell::run_quietly(
        shell::command("rustup").args(["target", "add", name]),
        &format!("rustup target add {name}"),
    )
}

/// Installs a tool with cargo into the project's tool folder unless this version is there.
fn install_cargo_tool(package: &str, binary: &str, version: &str, extra: &[&str]) -> Result<()> {
    if installed_version(binary).as_deref() == Some(version) {
        return Ok(());
    }
    eprintln!("Installing {package} {version} (two to fifteen minutes on two cores)");
    let build = paths::tools().join("build");
    let mut cargo = shell::command("cargo");
    cargo
        .args(["install", package, "--version", version, "--force"])
        .args(extra)
        .arg("--root")
        .arg(paths::tools())
        .arg("--target-dir")
        .arg(&build)
        .envs(FAST_BUILD_ENV);
    shell::run_quietly(&mut cargo, package)?;
    // A gigabyte of build output that is not needed again.
    fs::remove_dir_all(&build).or_else(|error| match error.kind() {
        std::io::ErrorKind::NotFound => Ok(()),
        _ => Err(error),
    })?;
    match installed_version(binary) {
        Some(found) if found == version => Ok(()),
        found => bail!("{binary} {version} was installed, but {found:?} is what runs"),
    }
}

/// The version of a tool in the project's folder.
fn installed_version(binary: &str) -> Option<String> {
    version_of(paths::tools().join("bin").join(binary).to_str()?)
}

/// The version of a program, as it prints it: `cargo-fuzz 0.13.2`.
fn version_of(program: &str) -> Option<String> {
    let told = shell::stdout_of(shell::command(program).arg("--version")).ok()?;
    Some(told.split_whitespace().nth(1)?.to_owned())
}

/// Installs the packages of Node as the lock file says, unless that was done.
pub(crate) fn install_node_packages() -> Result<()> {
    let folder = paths::page_tests();
    let want = build_fingerprint::of_files(&[folder.join("package-lock.json")])?;
    let done = folder.join("node_modules/.faultline");
    if build_fingerprint::read(&done) == Some(want) {
        return Ok(());
    }
    eprintln!("Installing the packages of tests/page (wasm-opt, terser, Playwright, axe, linters)");
    let mut npm = shell::command("npm");
    npm.current_dir(&folder).args([
        "ci",
        "--ignore-scripts",
        "--no-audit",
        "--no-fund",
        "--loglevel=error",
    ]);
    shell::run_quietly(&mut npm, "npm ci")?;
    build_fingerprint::write(&done, want)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn versions_are_compared_by_their_numbers() {
        let rising = ["1.9.0", "1.99.1", "1.100", "1.101.0-nightly", "2.0.0"];
        assert!(rising.map(major_minor).is_sorted_by(|older, newer| older < newer));
        assert_eq!(major_minor("1.100.1"), major_minor("1.100"));
    }

    #[test]
    fn trunk_and_wasm_bindgen_have_the_versions_that_the_project_asks_for() {
        let read = |file| fs::read_to_string(paths::in_repo(file)).expect("it is there");
        assert!(read("Trunk.toml").contains(&format!("trunk-version = \"{TRUNK_VERSION}\"")));
        assert!(read("Cargo.toml").contains(&format!("bindgen = \"={WASM_BINDGEN_VERSION}\"")));
    }

    #[test]
    fn the_workflows_use_the_compiler_whose_lints_are_errors() {
        let (_, wanted) = compiler_versions().expect("both are known");
        for name in ["main", "nightly", "pages"] {
            let file = format!(".github/workflows/{name}.yml");
            let workflow = fs::read_to_string(paths::in_repo(&file)).expect("it is there");
            assert!(workflow.contains(&format!("RUST_VERSION: \"{wanted}\"")), "{file}");
        }
    }

    #[test]
    fn an_older_node_is_told_in_one_line() {
        for good in ["v26.0.0", "v26.15.1", "v100.0.0"] {
            check_node_version(good).expect("it is new enough");
        }
        for old in ["v20.11.0", "v25.9.0", "v8.0.0", "nonsense"] {
            let error = check_node_version(old).expect_err("it is too old").to_string();
            assert!(error.contains("26 or newer") && error.lines().count() == 1, "{error}");
        }
    }
}
