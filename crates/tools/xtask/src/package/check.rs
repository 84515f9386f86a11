//! `cargo xtask check-packages`: makes the packages, installs each in an empty folder outside the
//! checkout, and has it do its job there. The tests are in `tests/page/packages/`.

use super::{VERSION, folder, make, read_arguments, ready_site};
use crate::test_counts::{self, TestCounts};
use crate::{browser, paths, setup, shell};
use anyhow::{Context, Result};
use faultline_site::SITE_VARIABLE;
use std::path::PathBuf;
use std::time::Instant;

/// A part: its name, which is that of its file of tests, and the packages that it needs.
type Part = (&'static str, &'static [&'static str]);

/// The quickest come first.
const PARTS: [Part; 12] = [
    ("workflow", &[]),
    ("site", &["site"]),
    ("html", &["html"]),
    ("program", &["program"]),
    ("wheel", &["wheel"]),
    ("npm", &["npm"]),
    ("examples", &["npm"]),
    ("generators", &["wheel"]),
    ("notebook", &["wheel", "html"]),
    ("dask", &["wheel"]),
    ("engine", &[]),
    ("install", &[]),
];

/// The names of the parts.
pub(crate) fn names() -> Vec<&'static str> {
    PARTS.iter().map(|(name, _)| *name).collect()
}

/// Checks the named parts, or all.
pub(crate) fn run(arguments: &[String]) -> Result<TestCounts> {
    let (chosen, profile) = read_arguments(arguments, &names())?;
    let parts: Vec<Part> = PARTS.into_iter().filter(|(name, _)| chosen.contains(name)).collect();
    setup::install_node_packages()?;
    browser::find_or_install()?;
    let (mut total, mut times) = (TestCounts::default(), Vec::new());
    let needed: Vec<&str> = parts.iter().flat_map(|(_, needed)| *needed).copied().collect();
    if !needed.is_empty() {
        let started = Instant::now();
        make(&needed, &profile)?;
        times.push(format!(" package {:7.1} s", started.elapsed().as_secs_f64()));
    }
    for (name, _) in parts {
        println!("── {name}");
        let started = Instant::now();
        let count = run_tests(name).unwrap_or_else(|error| {
            println!("error: {error:#}");
            TestCounts::one(false)
        });
        let seconds = started.elapsed().as_secs_f64();
        times.push(format!("{name:>8} {seconds:7.1} s  {}", count.summary()));
        total.add(count);
    }
    println!("──\n{}\n\n{}", times.join("\n"), total.summary());
    Ok(total)
}

fn run_tests(part: &str) -> Result<TestCounts> {
    let mut node = shell::command("node");
    node.args(["--test", "--test-reporter=tap", &format!("tests/page/packages/{part}.test.mjs")]);
    node.env("CHROMIUM", browser::find_or_install()?).env("FAULTLINE_PACKAGES", folder());
    // A program that has the page inside must not be given another.
    node.env_remove(SITE_VARIABLE);
    match part {
        "npm" | "examples" => {
            let file = format!("faultline-element-{VERSION}.tgz");
            node.env("FAULTLINE_NPM_PACKAGE", folder().join(file));
        }
        "workflow" => drop(node.env("ACTIONLINT", actionlint()?)),
        "engine" => setup::install_for_page()?,
        "install" => {
            // Cargo would use what it has compiled there of another commit.
            let target = paths::target().join("install");
            if target.exists() {
                std::fs::remove_dir_all(&target).with_context(|| target.display().to_string())?;
            }
            node.env("FAULTLINE_INSTALL_TARGET", target);
            node.envs(ready_site().map(|site| ("FAULTLINE_INSTALL_SITE", site)));
        }
        _ => {}
    }
    test_counts::run_and_count(&mut node, test_counts::parse_tap_summary)
}

/// The one on the path, or conda-forge's among the project's tools.
fn actionlint() -> Result<PathBuf> {
    if shell::capture(shell::command("actionlint").arg("-version")).is_ok() {
        return Ok("actionlint".into());
    }
    let folder = paths::tools().join("actionlint");
    let program = folder.join("bin/actionlint");
    if !program.is_file() {
        let mut micromamba = shell::command("micromamba");
        micromamba.args(["create", "--yes", "--quiet", "--channel=conda-forge", "--prefix"]);
        shell::run_quietly(micromamba.arg(folder).arg("actionlint"), "micromamba")
            .context("actionlint is missing: put it on the path, or micromamba, which gets it")?;
    }
    Ok(program)
}
