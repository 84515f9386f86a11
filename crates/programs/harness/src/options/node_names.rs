//! The names that `--node`, `--nodes` and `--nodes-file` give the nodes.

use super::NODE_COUNT_MAX;
use encoding_rs::UTF_8;
use faultline_foreign::{ServiceKind, excerpt};
use std::fs::File;
use std::io::Read;

/// How many bytes the name of a node may have.
const NODE_NAME_BYTES_MAX: usize = 64;
/// How many bytes of a file of names are read.
const FILE_BYTES_MAX: u64 = 1 << 16;

/// Adds the names in a list. Commas or white space separate them.
pub(super) fn add(names: &mut Vec<String>, list: &str) -> Result<(), String> {
    let count_before = names.len();
    let words = list.split(|letter: char| letter == ',' || letter.is_whitespace());
    for name in words.filter(|word| !word.is_empty()) {
        check(name)?;
        // Names become names of files, which macOS and Windows compare without their case.
        if names.iter().any(|other| other.eq_ignore_ascii_case(name)) {
            return Err(format!("“{name}” is named twice"));
        }
        if names.len() as u64 == NODE_COUNT_MAX {
            return Err(format!("a test has at most {NODE_COUNT_MAX} nodes"));
        }
        names.push(name.to_owned());
    }
    if names.len() == count_before {
        return Err("it names no node; write names such as n1,n2,n3".to_owned());
    }
    Ok(())
}

/// The text of a file of names.
pub(super) fn read_file(path: &str) -> Result<String, String> {
    let mut bytes = Vec::new();
    File::open(path)
        .and_then(|file| file.take(FILE_BYTES_MAX + 1).read_to_end(&mut bytes))
        .map_err(|error| format!("{path} cannot be read: {error}"))?;
    if bytes.len() as u64 > FILE_BYTES_MAX {
        return Err(format!("{path} has more than {FILE_BYTES_MAX} bytes; list one name a line"));
    }
    // Names are ASCII, so only a byte order mark matters, such as that of PowerShell's UTF-16.
    Ok(UTF_8.decode(&bytes).0.into_owned())
}

/// A name goes into messages and into the name of a log without any escaping.
fn check(name: &str) -> Result<(), String> {
    let is_allowed = |letter: char| letter.is_ascii_alphanumeric() || "-_.".contains(letter);
    if name.len() > NODE_NAME_BYTES_MAX || !name.chars().all(is_allowed) {
        return Err(format!(
            "“{}” cannot name a node; use up to {NODE_NAME_BYTES_MAX} letters, digits, dots, \
             hyphens and underscores",
            excerpt(name)
        ));
    }
    let is_client = name.strip_prefix('c').is_some_and(|rest| rest.parse::<u64>().is_ok());
    if is_client || ServiceKind::named(name).is_some() {
        return Err(format!("“{name}” is the name of a client or a service; choose another"));
    }
    Ok(())
}
