//! Building the page into `dist/`: cargo, wasm-bindgen, which also splits the program into chunks,
//! wasm-opt, terser, the files around them, and `web/pack/`.
//!
//! Trunk would do the same, but compiling it and wasm-bindgen's command line takes longer than
//! building the page.

use crate::page_files::WasmProgramFiles;
use crate::{
    build_fingerprint, chunk_loader, manual, page_files, paths, setup, shell, sizes, wasm_opt,
};
use anyhow::{Result, ensure};
use std::ffi::OsStr;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Instant;

/// A fingerprint of what the page was built from, beside the page. Another checkout may share the
/// folder in which cargo builds, or a file of the page may have been changed by hand: then the page
/// is built again.
const FINGERPRINT: &str = ".built-from";

/// An empty file in a page that was built for the tests. `tests/page/harness.mjs` looks for it.
const TEST_PAGE_MARK: &str = ".for-tests";

/// Our wasm-bindgen. It is not optimised: compiling it takes longer than all that it does.
pub(crate) const BINDGEN: &str = "faultline-bindgen";

/// The same without the splitter.
pub(crate) const QUICK_BINDGEN: &str = "faultline-bindgen-quick";

/// It writes the files with the texts about concepts.
pub(crate) const CONCEPTS: &str = "faultline-concepts";

/// The crate of the page.
pub(crate) const PAGE: &str = "faultline-web";

/// How the page is compiled.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum PageBuild {
    /// As small as it gets.
    Release,
    /// The same with the names of its functions.
    DebugNames,
    /// The same code and files, without link-time optimisation and Binaryen's passes.
    Test,
}

impl PageBuild {
    fn profile(self) -> &'static str {
        match self {
            Self::Release | Self::DebugNames => "web",
            Self::Test => "web-test",
        }
    }

    /// Where cargo leaves what it has compiled.
    fn folder(self) -> PathBuf {
        paths::target().join(setup::WASM_TARGET).join(self.profile())
    }
}

/// Builds `dist/` and prints how large it is.
pub(crate) fn run(debug_names: bool) -> Result<()> {
    ensure_built(if debug_names { PageBuild::DebugNames } else { PageBuild::Release })?;
    sizes::print(&sizes::of_dist()?);
    eprintln!("The page is in dist/ and works under any path of any web server.");
    eprintln!("dist/faultline.html is all of it in one file, which opens from a disk.");
    Ok(())
}

/// Builds the page and the manual in `dist/`, each unless it was built from exactly these sources.
/// If another process is building them, it waits for that.
pub(crate) fn ensure_built(build: PageBuild) -> Result<()> {
    fs::create_dir_all(paths::target())?;
    let lock = fs::File::create(paths::target().join("page.lock"))?;
    lock.lock()?;
    ensure_page(build)?;
    manual::ensure_built()
}

fn ensure_page(build: PageBuild) -> Result<()> {
    let mark = paths::dist().join(FINGERPRINT);
    if mark.is_file() && build_fingerprint::read(&mark) == Some(fingerprint_of_sources(build)?) {
        eprintln!("The page is up to date.");
        return Ok(());
    }
    eprintln!("Building the page: up to eight minutes on two cores.");
    let started = Instant::now();
    let before = build_fingerprint::of_files(&sources()?)?;
    setup::install_for_page()?;
    page_files::write(&build_program(build)?)?;
    write_concepts()?;
    pack(build)?;
    if build == PageBuild::Test {
        fs::write(paths::dist().join(TEST_PAGE_MARK), "")?;
    }
    eprintln!("Built the page in {:.0} s", started.elapsed().as_secs_f64());
    if build_fingerprint::of_files(&sources()?)? != before {
        eprintln!("A file has changed meanwhile: the next build begins anew.");
        return Ok(());
    }
    // Taken now: cargo may have completed the lock file.
    build_fingerprint::write(&mark, fingerprint_of_sources(build)?)
}

/// Writes the files with the texts about concepts, as the hook in `Trunk.toml` does.
fn write_concepts() -> Result<()> {
    run_tool(CONCEPTS, &[paths::dist().as_os_str()])
}

/// Compresses the files of the page, and writes the single file and what works offline.
fn pack(build: PageBuild) -> Result<()> {
    let mut node = shell::command("node");
    node.arg(paths::in_repo("web/pack/main.mjs"));
    node.arg(paths::dist()).arg(paths::target().join("page/chunks.txt"));
    node.arg(build.folder().join("build"));
    shell::run_quietly(&mut node, "packing the page")
}

/// Of all that the page is built from, and of the page itself.
fn fingerprint_of_sources(build: PageBuild) -> Result<u64> {
    let mut files = sources()?;
    files.push(paths::in_repo("Cargo.lock"));
    files.extend(files_of_page()?);
    Ok(build_fingerprint::of_files(&files)? ^ build as u64)
}

/// The files in `dist/`, without the manual.
pub(crate) fn files_of_page() -> Result<Vec<PathBuf>> {
    let mut files = build_fingerprint::files_under(&paths::dist())?;
    files.retain(|file| !file.starts_with(paths::dist().join(manual::FOLDER)));
    Ok(files)
}

/// What the page is built from, without the lock file.
pub(crate) fn sources() -> Result<Vec<PathBuf>> {
    let mut files: Vec<PathBuf> =
        ["Cargo.toml", "Trunk.toml", "index.html", "docs/scenario.schema.json"]
            .map(paths::in_repo)
            .to_vec();
    files.extend(["examples/course.toml", "examples/semester.toml"].map(paths::in_repo));
    for folder in ["examples/scripts", "examples/tours"] {
        files.extend(build_fingerprint::files_under(&paths::in_repo(folder))?);
    }
    files.push(paths::in_repo("packages/npm/scripts.mjs"));
    files.extend(build_fingerprint::files_under(&paths::in_repo("packages/npm/src"))?);
    files.extend(build_fingerprint::files_under(&paths::in_repo("web"))?);
    files.extend(
        build_fingerprint::files_under(&paths::in_repo("crates"))?
            .into_iter()
            .filter(|file| !file.starts_with(paths::in_repo("crates/tools/xtask"))),
    );
    // How the page is built is part of what it is built from.
    let builders = ["build.rs", "chunk_loader.rs", "page_files.rs", "xz.rs"];
    files.extend(builders.map(|file| paths::in_repo("crates/tools/xtask/src").join(file)));
    files.push(wasm_opt::script());
    Ok(files)
}

/// Compiles the program of the page and its chunks.
fn build_program(build: PageBuild) -> Result<WasmProgramFiles> {
    // Linking the page keeps one core busy for a minute: the other one compiles wasm-bindgen.
    let compiled = std::thread::scope(|scope| {
        let tools = scope.spawn(build_tools);
        let compiled = compile("build", PAGE, build, |cargo| {
            cargo.args(["--bin", PAGE, "--features", "chunks"]);
        });
        tools.join().expect("it does not panic")?;
        compiled
    })?;
    let folder = paths::target().join("page");
    run_tool(
        BINDGEN,
        &[compiled.as_os_str(), folder.as_os_str(), "page".as_ref(), "--chunks".as_ref()],
    )?;
    let mut files = WasmProgramFiles::of(&folder, "page");
    files.chunks = chunk_loader::in_folder(&folder)?;
    chunk_loader::add_loader(&folder, &files)?;
    wasm_opt::optimise(std::iter::once(&files.program).chain(&files.chunks), build)?;
    if build == PageBuild::Release {
        minify(&files.script)?;
    }
    Ok(files)
}

/// Minifies wasm-bindgen's script in its place.
fn minify(script: &Path) -> Result<()> {
    let mut node = shell::command("node");
    node.arg(paths::page_tests().join("node_modules/terser/bin/terser"));
    node.args(["--module", "--compress", "--mangle", "--output"]).arg(script).arg("--").arg(script);
    shell::run_quietly(&mut node, "terser")
}

/// Compiles one of our packages to WebAssembly, as the page is; gives the file.
pub(crate) fn compile(
    subcommand: &str,
    package: &str,
    build: PageBuild,
    arguments: impl FnOnce(&mut Command),
) -> Result<PathBuf> {
    eprintln!("Compiling {package} to WebAssembly (one to three minutes)");
    let mut cargo = shell::command("cargo");
    cargo.args([subcommand, "--profile", build.profile(), "--target", setup::WASM_TARGET]);
    arguments(cargo.args(["--package", package]));
    // With its output: a progress bar, or what the compiler has to say.
    ensure!(shell::run_on_stderr(&mut cargo)?.success(), "{package} did not build");
    let folder = build.folder();
    // A library's file is named like its module, a program's like its package.
    let library = folder.join(format!("{}.wasm", package.replace('-', "_")));
    let program = folder.join(format!("{package}.wasm"));
    Ok(if program.is_file() { program } else { library })
}

/// Runs wasm-bindgen: JavaScript can load what it leaves in `folder`.
pub(crate) fn bind(compiled: &Path, folder: &Path, name: &str) -> Result<WasmProgramFiles> {
    build_tools()?;
    run_tool(BINDGEN, &[compiled.as_os_str(), folder.as_os_str(), OsStr::new(name)])?;
    Ok(WasmProgramFiles::of(folder, name))
}

/// A command of cargo for the tools with which the page is built.
pub(crate) fn cargo_for_tools(command: &str) -> Command {
    let mut cargo = shell::command("cargo");
    cargo.args([command, "--profile", "dev", "--package", BINDGEN, "--package", CONCEPTS]);
    cargo.args(["--features", "faultline-concepts/files"]);
    cargo
}

/// Compiles the tools, unless this process has done so. They are then run without cargo, which
/// would wait for as long as the tests are compiled in the same folder.
fn build_tools() -> Result<()> {
    static IS_BUILT: AtomicBool = AtomicBool::new(false);
    if !IS_BUILT.load(Ordering::Relaxed) {
        shell::run_quietly(&mut cargo_for_tools("build"), "wasm-bindgen")?;
        IS_BUILT.store(true, Ordering::Relaxed);
    }
    Ok(())
}

fn run_tool(name: &str, arguments: &[&OsStr]) -> Result<()> {
    shell::run_quietly(tool(name).args(arguments), name)
}

/// A command for one of the tools, which must have been built.
pub(crate) fn tool(name: &str) -> Command {
    let mut tool = Command::new(paths::target().join("debug").join(name));
    tool.current_dir(paths::root());
    tool
}
