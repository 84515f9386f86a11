//! `cargo xtask package`: what a release offers for download, in `target/packages/`.

mod archive;
pub(crate) mod check;
mod engine;
mod licences;
mod wheel;

use crate::{build, paths, shell};
use anyhow::{Context, Result, bail, ensure};
use archive::Entry;
use faultline_site::{SITE_VARIABLE, Site};
use sha2::{Digest, Sha256};
use std::env::consts::{ARCH, EXE_SUFFIX, OS};
use std::fs;
use std::path::{Path, PathBuf};
use std::time::Instant;

const VERSION: &str = env!("CARGO_PKG_VERSION");
const SUMS: &str = "SHA256SUMS";
/// Our licences and those of all that is bundled; every package has this file.
const LICENCES: &str = "LICENSES.txt";

/// A package: its name, and a function that writes it.
type Part = (&'static str, fn(&Inputs) -> Result<()>);

const PARTS: [Part; 5] = [
    ("site", site_zip),
    ("html", single_file),
    ("npm", npm_package),
    ("program", program_archive),
    ("wheel", |inputs| wheel::write(inputs.program()?, inputs.licences())),
];

/// What the packages are made of.
struct Inputs {
    /// A folder with the site and its licences.
    site: PathBuf,
    licences: String,
    /// The program with that site inside, if a package needs it.
    program: Option<Vec<u8>>,
}

impl Inputs {
    fn program(&self) -> Result<Entry> {
        let contents = self.program.clone().context("the program was built for this")?;
        Ok(Entry { name: format!("faultline{EXE_SUFFIX}"), contents, is_executable: true })
    }

    fn licences(&self) -> Entry {
        Entry::file(LICENCES, self.licences.as_bytes())
    }
}

/// The names of the packages.
pub(crate) fn names() -> Vec<&'static str> {
    PARTS.iter().map(|(name, _)| *name).collect()
}

/// Where the packages are left.
fn folder() -> PathBuf {
    paths::target().join("packages")
}

/// The command: makes the named packages, or all.
pub(crate) fn run(arguments: &[String]) -> Result<()> {
    let (chosen, profile) = read_arguments(arguments, &names())?;
    make(&chosen, &profile)
}

/// The parts that the arguments name, or else all, and the profile of the program.
fn read_arguments(
    arguments: &[String],
    known: &[&'static str],
) -> Result<(Vec<&'static str>, String)> {
    let (mut chosen, mut profile) = (Vec::new(), "release");
    let mut words = arguments.iter();
    while let Some(word) = words.next() {
        match known.iter().find(|name| *name == word) {
            Some(name) => chosen.push(*name),
            None if word == "--profile" => {
                profile =
                    words.next().context("--profile wants a profile of cargo, such as dev")?;
            }
            None => bail!("there is no part {word:?}: there are {}", known.join(", ")),
        }
    }
    Ok((if chosen.is_empty() { known.to_vec() } else { chosen }, profile.to_owned()))
}

/// Replaces all that is in the folder of the packages by these.
fn make(chosen: &[&str], profile: &str) -> Result<()> {
    if chosen.contains(&"wheel") {
        // Checked now, so that the error does not come after minutes of compiling.
        wheel::python_version(VERSION)?;
    }
    let licences = licences::text()?;
    let site = stage_site(&licences)?;
    let needs_program = chosen.iter().any(|name| ["program", "wheel"].contains(name));
    let program = needs_program.then(|| build_program(&site, profile)).transpose()?;
    let inputs = Inputs { site, licences, program };
    empty_folder(&folder())?;
    for (name, write) in PARTS.iter().filter(|(name, _)| chosen.contains(name)) {
        write(&inputs).with_context(|| format!("the package {name}"))?;
    }
    let mut sums = String::new();
    for Entry { name, contents, .. } in entries_in(&folder())? {
        sums.extend(Sha256::digest(&contents).iter().map(|byte| format!("{byte:02x}")));
        sums.push_str(&format!("  {name}\n"));
        println!("{:6.1} MB  {name}", contents.len() as f64 / 1e6);
    }
    fs::write(folder().join(SUMS), sums)?;
    eprintln!("The packages are in {}/, with {SUMS}.", paths::relative_path(&folder()));
    Ok(())
}

/// The folder that `FAULTLINE_SITE` names: a site that is not built here.
fn ready_site() -> Option<PathBuf> {
    let named = std::env::var_os(SITE_VARIABLE).filter(|folder| !folder.is_empty());
    named.map(|folder| paths::root().join(folder))
}

/// Copies the site, with the licences. A copy that is right stays: cargo goes by dates, and would
/// link the program again for minutes.
fn stage_site(licences: &str) -> Result<PathBuf> {
    let source = match ready_site() {
        Some(folder) => folder,
        None => build::ensure_built(build::PageBuild::Release).map(|()| paths::dist())?,
    };
    ensure!(source.join("index.html").is_file(), "{} has no index.html", source.display());
    let mut files = entries_in(&source)?;
    engine::check_site(&files).with_context(|| format!("the site in {}", source.display()))?;
    files.retain(|file| file.name != LICENCES);
    files.push(Entry::file(LICENCES, licences));
    files.sort_by(|one, other| one.name.cmp(&other.name));
    let staged = paths::target().join("package-site");
    if entries_in(&staged).ok().as_ref() != Some(&files) {
        write_folder(&staged, &files)?;
    }
    Ok(staged)
}

fn build_program(site: &Path, profile: &str) -> Result<Vec<u8>> {
    eprintln!("Compiling the program with the page inside, in the profile {profile}");
    let started = Instant::now();
    let mut cargo = shell::command("cargo");
    cargo.args(["build", "--locked", "--package", "faultline-cli", "--features", "page"]);
    cargo.args(["--profile", profile]).env(SITE_VARIABLE, site).env(engine::REQUIRED_VARIABLE, "1");
    if OS == "macos" {
        // The wheel's name promises this version, and a C compiler would otherwise take the newest.
        cargo.env("MACOSX_DEPLOYMENT_TARGET", wheel::oldest_macos(ARCH));
    }
    // Named, because settings of cargo may name another folder.
    cargo.arg("--target-dir").arg(paths::target());
    ensure!(shell::run_on_stderr(&mut cargo)?.success(), "the program did not build");
    eprintln!("Compiled the program in {:.0} s", started.elapsed().as_secs_f64());
    let folder = if ["dev", "test"].contains(&profile) { "debug" } else { profile };
    let file = paths::target().join(folder).join(format!("faultline{EXE_SUFFIX}"));
    engine::check_program(&file)?;
    fs::read(&file).with_context(|| file.display().to_string())
}

/// Without a folder of its own: hosts that take a zip want `index.html` at its root.
fn site_zip(inputs: &Inputs) -> Result<()> {
    let file = folder().join(format!("faultline-site-{VERSION}.zip"));
    archive::write_zip(&file, &entries_in(&inputs.site)?)
}

fn single_file(inputs: &Inputs) -> Result<()> {
    let page = fs::read_to_string(inputs.site.join("faultline.html"));
    let page = page.context("the site has no faultline.html")?;
    let comment = inputs.licences.replace('<', "(").replace('>', ")");
    let file = folder().join(format!("faultline-{VERSION}.html"));
    Ok(fs::write(file, format!("{page}<!--\n{comment}-->\n"))?)
}

fn npm_package(inputs: &Inputs) -> Result<()> {
    let mut node = shell::command("node");
    node.arg("packages/npm/pack.mjs").arg(&inputs.site).arg(VERSION).arg(folder());
    shell::run_quietly(&mut node, "npm pack")
}

fn program_archive(inputs: &Inputs) -> Result<()> {
    let name = format!("faultline-{VERSION}-{OS}-{ARCH}");
    let entries = [inputs.program()?, inputs.licences()].map(|entry| entry.inside(&name));
    match cfg!(windows) {
        true => archive::write_zip(&folder().join(format!("{name}.zip")), &entries),
        false => archive::write_tar_gz(&folder().join(format!("{name}.tar.gz")), &entries),
    }
}

/// The files under a folder, sorted, without hidden ones.
fn entries_in(folder: &Path) -> Result<Vec<Entry>> {
    let names = Site::in_folder(folder).names().with_context(|| folder.display().to_string())?;
    let read = |name: &String| Ok(Entry::file(name, fs::read(folder.join(name))?));
    names.iter().map(read).collect()
}

fn write_folder(folder: &Path, entries: &[Entry]) -> Result<()> {
    empty_folder(folder)?;
    for entry in entries {
        let file = folder.join(&entry.name);
        fs::create_dir_all(file.parent().context("a file has a folder")?)?;
        fs::write(file, &entry.contents)?;
    }
    Ok(())
}

fn empty_folder(folder: &Path) -> Result<()> {
    if folder.exists() {
        fs::remove_dir_all(folder).with_context(|| folder.display().to_string())?;
    }
    Ok(fs::create_dir_all(folder)?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn without_a_name_all_parts_are_meant() {
        let read = |words: &[&str]| {
            let words: Vec<String> = words.iter().map(|word| (*word).to_owned()).collect();
            read_arguments(&words, &names()).map_err(|error| error.to_string())
        };
        assert_eq!(read(&["--profile", "dev"]), Ok((names(), "dev".to_owned())));
        assert_eq!(read(&["wheel"]), Ok((vec!["wheel"], "release".to_owned())));
        assert!(read(&["weel"]).is_err_and(|error| error.ends_with("npm, program, wheel")));
    }
}
