//! The reference of protocols, `docs/protocols/`, is what the catalogue says.
//!
//! `FAULTLINE_UPDATE=1` writes the pages anew, as it does the goldens.

mod description;
mod index;
mod markdown;
mod nodes;
mod page;
mod requests;

use faultline_catalogue::Catalogue;
use faultline_kernel::Protocol;
use std::path::PathBuf;
use std::{env, fs};

const INDEX: &str = "README.md";

fn in_repo(path: &str) -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("..").join(path)
}

fn catalogue() -> Catalogue {
    Catalogue::read(&in_repo("crates/protocols")).expect("the build has read it")
}

/// Compares a page with what it should be, or rewrites it.
fn assert_current(file: &str, wanted: &str) {
    let path = in_repo("docs/protocols").join(file);
    if env::var_os("FAULTLINE_UPDATE").is_some() {
        assert!(env::var_os("CI").is_none(), "a test cannot check what it rewrites");
        return fs::write(path, wanted).expect("the folder is there");
    }
    let found = fs::read_to_string(path).unwrap_or_default();
    let first = found.lines().zip(wanted.lines()).find(|(found, wanted)| found != wanted);
    assert!(
        found == wanted,
        "docs/protocols/{file} is stale (FAULTLINE_UPDATE=1 rewrites it): {first:#?}"
    );
}

#[test]
fn the_page_of_every_protocol_is_current() {
    fn law<P: Protocol>() {
        assert_current(&format!("{}.md", P::INFO.id), &page::of::<P>());
    }
    include!(concat!(env!("OUT_DIR"), "/protocols.rs"));
}

#[test]
fn the_list_of_protocols_is_current() {
    let before = fs::read_to_string(in_repo("docs/protocols").join(INDEX)).unwrap_or_default();
    assert_current(INDEX, &index::page(&catalogue(), &before));
}

#[test]
fn every_page_belongs_to_a_protocol() {
    let pages: Vec<String> =
        catalogue().entries().iter().map(|it| format!("{}.md", it.id)).collect();
    for entry in fs::read_dir(in_repo("docs/protocols")).expect("the folder is there") {
        let name = entry.expect("it can be read").file_name().to_string_lossy().into_owned();
        assert!(name == INDEX || pages.contains(&name), "docs/protocols/{name} has no protocol");
    }
}
