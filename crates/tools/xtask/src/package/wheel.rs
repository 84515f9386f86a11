//! The Python wheel: `packages/python/faultline/` and the program, as PEP 427 lays them out.
//!
//! It has no extension module, so one wheel for each system serves every version of Python.

use super::archive::{self, Entry};
use super::{VERSION, entries_in, folder};
use crate::paths;
use anyhow::{Context, Result, bail, ensure};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use sha2::{Digest, Sha256};
use std::env::consts::{ARCH, OS};
use std::fs;

/// The name `faultline` belongs to another project on PyPI, whose releases would replace ours.
const DISTRIBUTION: &str = "faultline_lab";
const ENTRY_POINTS: &str = "[console_scripts]\nfaultline = faultline.__main__:main\n";
/// The oldest glibc that Rust supports is 2.17.
const GLIBC_MINOR_MIN: u32 = 17;

pub(super) fn write(program: Entry, licences: Entry) -> Result<()> {
    let version = python_version(VERSION)?;
    let tag = format!("py3-none-{}", platform(OS, ARCH, &program.contents)?);
    let mut entries = entries_in(&paths::in_repo("packages/python/faultline"))?;
    entries.retain(|entry| !entry.name.contains("__pycache__"));
    entries.push(program.inside("bin"));
    let mut entries: Vec<Entry> = entries.into_iter().map(|it| it.inside("faultline")).collect();
    let info = format!("{DISTRIBUTION}-{version}.dist-info");
    let metadata = fs::read_to_string(paths::in_repo("packages/python/METADATA"))?;
    let wheel =
        format!("Wheel-Version: 1.0\nGenerator: xtask\nRoot-Is-Purelib: false\nTag: {tag}\n");
    let about = [
        Entry::file("METADATA", metadata.replace("{version}", &version)),
        Entry::file("WHEEL", wheel),
        Entry::file("entry_points.txt", ENTRY_POINTS),
        licences.inside("licenses"),
    ];
    entries.extend(about.map(|entry| entry.inside(&info)));
    let record =
        entries.iter().map(record_line).collect::<String>() + &format!("{info}/RECORD,,\n");
    entries.push(Entry::file("RECORD", record).inside(&info));
    archive::write_zip(&folder().join(format!("{DISTRIBUTION}-{version}-{tag}.whl")), &entries)
}

/// Cargo's version as PEP 440 spells it: `0.3.0-rc.1` is `0.3.0rc1`. A hyphen would split the
/// wheel's name in the wrong place.
pub(super) fn python_version(version: &str) -> Result<String> {
    let unusable = || {
        format!(
            "a wheel cannot have the version {version}: in Cargo.toml, write one such as 1.2.3, \
             1.2.3-dev.1, 1.2.3-alpha.1, 1.2.3-beta.1 or 1.2.3-rc.1"
        )
    };
    ensure!(!version.contains('+'), unusable());
    let Some((release, pre_release)) = version.split_once('-') else {
        return Ok(version.to_owned());
    };
    let label_length = pre_release.bytes().take_while(u8::is_ascii_alphabetic).count();
    let (label, number) = pre_release.split_at(label_length);
    let label = match label.to_ascii_lowercase().as_str() {
        "dev" => ".dev",
        "a" | "alpha" => "a",
        "b" | "beta" => "b",
        "c" | "rc" | "pre" | "preview" => "rc",
        _ => bail!(unusable()),
    };
    let number: u64 = match number.trim_start_matches(['.', '-']) {
        "" => 0,
        digits => digits.parse().ok().with_context(unusable)?,
    };
    Ok(format!("{release}{label}{number}"))
}

fn record_line(Entry { name, contents, .. }: &Entry) -> String {
    let hash = URL_SAFE_NO_PAD.encode(Sha256::digest(contents));
    format!("{name},sha256={hash},{}\n", contents.len())
}

/// The oldest macOS that Rust links for.
pub(super) fn oldest_macos(arch: &str) -> &'static str {
    if arch == "x86_64" { "10.12" } else { "11.0" }
}

/// The systems on which the program runs.
fn platform(os: &str, arch: &str, program: &[u8]) -> Result<String> {
    Ok(match (os, arch) {
        ("linux", "x86_64" | "aarch64") => {
            let minor = glibc_minor(program).context("the program is not linked with glibc")?;
            format!("manylinux_2_{}_{arch}", minor.max(GLIBC_MINOR_MIN))
        }
        ("macos", "aarch64") => format!("macosx_{}_arm64", oldest_macos(arch).replace('.', "_")),
        ("macos", "x86_64") => format!("macosx_{}_x86_64", oldest_macos(arch).replace('.', "_")),
        ("windows", "x86_64") => "win_amd64".to_owned(),
        ("windows", "aarch64") => "win_arm64".to_owned(),
        _ => bail!("no tag of wheels is known for {os} on {arch}"),
    })
}

/// The newest glibc 2 whose symbols the program needs. Its table of strings names each version.
fn glibc_minor(program: &[u8]) -> Option<u32> {
    let minor = |string: &[u8]| {
        let version = std::str::from_utf8(string.strip_prefix(b"GLIBC_2.")?).ok()?;
        version.split('.').next()?.parse().ok()
    };
    program.split(|byte| *byte == 0).filter_map(minor).max()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_tag_names_the_newest_glibc_that_the_program_needs() {
        let tag = |os, program: &[u8]| platform(os, "x86_64", program).ok();
        let program = b"\0GLIBC_2.2.5\0GLIBC_2.34\0GLIBC_2.9\0a GLIBC_2.99\0";
        assert_eq!(tag("linux", program).as_deref(), Some("manylinux_2_34_x86_64"));
        assert_eq!(tag("windows", b"").as_deref(), Some("win_amd64"));
        assert_eq!([tag("linux", b"static"), tag("haiku", b"")], [None, None]);
    }

    #[test]
    fn the_tag_names_the_oldest_macos() {
        let tag = |arch| platform("macos", arch, b"").expect("it is known");
        assert_eq!(["x86_64", "aarch64"].map(tag), ["macosx_10_12_x86_64", "macosx_11_0_arm64"]);
    }

    #[test]
    fn a_pre_release_is_spelled_as_pip_wants_it() {
        for (of_cargo, of_python) in [
            ("0.3.0", "0.3.0"),
            ("0.3.0-rc.1", "0.3.0rc1"),
            ("0.3.0-RC2", "0.3.0rc2"),
            ("0.3.0-pre-3", "0.3.0rc3"),
            ("1.0.0-alpha", "1.0.0a0"),
            ("1.0.0-beta.12", "1.0.0b12"),
            ("1.0.0-dev.4", "1.0.0.dev4"),
        ] {
            assert_eq!(python_version(of_cargo).ok().as_deref(), Some(of_python));
        }
    }

    #[test]
    fn a_version_that_python_cannot_spell_is_refused() {
        for version in ["0.3.0-nightly", "0.3.0-1", "0.3.0-rc.1.2", "0.3.0-rc.x", "0.3.0+a-b"] {
            let error = python_version(version).expect_err(version).to_string();
            assert!(error.contains(version) && error.contains("1.2.3-rc.1"), "{error}");
        }
        python_version(VERSION).expect("the version in Cargo.toml can be released");
    }
}
