//! The reference of protocols, `docs/protocols/`, is what the catalogue says.
//!
//! `FAULTLINE_UPDATE=1` writes the pages anew, as it does the goldens.

mod description;
mod index;
mod markdown;
mod nodes;
mod page;
mod pictures;
mod requests;
mod scripts;

use super::pages::in_repo;
use crate::support::folders::names_in;
use faultline_catalogue::Catalogue;
use faultline_kernel::Protocol;
use std::fs;

const INDEX: &str = "README.md";

fn catalogue() -> Catalogue {
    Catalogue::read(&in_repo("crates/protocols")).expect("the build has read it")
}

fn assert_current(page: &str, wanted: &str) {
    super::generated::assert_current(&format!("docs/protocols/{page}"), wanted);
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
    for name in names_in(&in_repo("docs/protocols")) {
        assert!(name == INDEX || pages.contains(&name), "docs/protocols/{name} has no protocol");
    }
}
