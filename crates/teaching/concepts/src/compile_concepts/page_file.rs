//! Puts together the file of each concept: its text, its opening and its drawing.

use super::atlas_file::sign_paths;
use super::{Concepts, folder};
use crate::page::{Opening, Page};
use crate::{ConceptSummary, Text};
use anyhow::{Context, Result, ensure};
use serde::Deserialize;
use std::collections::BTreeSet;
use std::fs;

/// The longest caption, in characters: on a phone it is seen together with the picture.
const CAPTION_MAX: usize = 160;

/// How every drawing begins. The sizes in `web/src/concepts/still_figure.css` are for this area.
const DRAWING_START: &str = r#"<svg viewBox="0 0 520 400">"#;

/// The head of every line with the class `arrow`. It grows with the width of its line.
const ARROWHEAD: &str = concat!(
    r#"<marker id="arrowhead" viewBox="0 0 10 10" refX="7" refY="5" markerWidth="5" "#,
    r#"markerHeight="5" orient="auto-start-reverse">"#,
    r#"<path d="M0 0L10 5L0 10z"/></marker>"#,
);

#[derive(Deserialize)]
struct WrittenOpening {
    opening: Option<Opening>,
}

/// The pages of all concepts, in their order.
///
/// # Errors
/// Which opening or drawing is wrong, and why.
pub fn pages(concepts: &Concepts) -> Result<Vec<Page>> {
    let page = |(concept, text): (&ConceptSummary, &Text)| {
        let id = &concept.id;
        let mut drawing = String::new();
        if folder().join(format!("figures/{id}.toml")).exists() {
            let name = format!("figures/{id}.svg");
            drawing = fs::read_to_string(folder().join(&name)).context(name.clone())?;
            drawing = read_drawing(&drawing).context(name)?;
        }
        let name = format!("texts/{id}.toml");
        let file = fs::read_to_string(folder().join(&name))?;
        let opening = read_opening(&file, concept.has_run(), !drawing.is_empty()).context(name)?;
        Ok(Page { text: text.clone(), opening, drawing })
    };
    concepts.map.concepts.iter().zip(&concepts.texts).map(page).collect()
}

fn read_opening(file: &str, has_run: bool, has_figure: bool) -> Result<Option<Opening>> {
    let WrittenOpening { opening } = toml::from_str(file)?;
    ensure!(opening.is_some() == has_run, "[live] and [opening] need each other");
    if let Some(Opening { caption, .. }) = &opening {
        ensure!(has_figure || !caption.is_empty(), "the opening needs a caption or a figure");
        let length = caption.chars().count();
        ensure!(length <= CAPTION_MAX, "the caption has {length} characters of {CAPTION_MAX}");
    }
    Ok(opening)
}

/// Adds what a drawing refers to: the arrowhead, and the signs in `<use href="#Server" …/>`.
fn read_drawing(file: &str) -> Result<String> {
    let shapes = file.strip_prefix(DRAWING_START);
    let shapes = shapes.with_context(|| format!("it has to begin with {DRAWING_START}"))?;
    let names = shapes.split("href=\"#").skip(1).filter_map(|rest| rest.split('"').next());
    let mut drawing = [DRAWING_START, ARROWHEAD].concat();
    for name in names.collect::<BTreeSet<_>>() {
        let paths = sign_paths(name)?;
        drawing.push_str(&format!(r#"<symbol id="{name}" viewBox="0 0 24 24">{paths}</symbol>"#));
    }
    drawing.push_str(shapes);
    Ok(drawing)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_file_of_every_page_is_read_as_it_was_written_and_also_as_its_text() {
        let concepts = crate::compile_concepts::read().expect("all files are right");
        for page in pages(&concepts).expect("all openings and drawings are right") {
            let file = serde_json::to_string(&page).expect("it is plain data");
            assert_eq!(serde_json::from_str::<Text>(&file).expect("it has a text"), page.text);
            assert_eq!(serde_json::from_str::<Page>(&file).expect("it was written"), page);
        }
    }

    #[test]
    fn a_wrong_opening_is_explained() {
        let error = |file: &str, has_figure| {
            format!("{:#}", read_opening(file, true, has_figure).expect_err("it is wrong"))
        };
        let with_caption = |caption: &str| format!("[opening]\nat_us = 1\ncaption = '{caption}'");
        assert!(error("", false).contains("need each other"));
        assert!(error("[opening]\nstep = 1", false).contains("step"));
        assert!(error(&with_caption(""), false).contains("a caption or a figure"));
        assert!(read_opening(&with_caption("Two."), true, true).is_ok(), "both may be there");
        assert!(error(&with_caption(&"a".repeat(161)), false).contains("161 characters"));
    }

    #[test]
    fn a_drawing_gets_each_of_its_signs_once() {
        let with = |shapes: &str| read_drawing(&format!("{DRAWING_START}\n  {shapes}\n</svg>\n"));
        let drawing = with(r##"<use href="#Car"/><use href="#Car"/>"##).expect("it is right");
        assert_eq!(drawing.matches(r#"<symbol id="Car""#).count(), 1);
        assert!(with(r##"<use href="#Cart"/>"##).is_err_and(|it| it.to_string().contains("Cart")));
        assert!(read_drawing(r#"<svg viewBox="0 0 9 9"></svg>"#).is_err());
    }
}
