//! The files of the bundled typeface, Arimo, and how they get into an exported picture.
//!
//! **It never holds a font.** The page fetches the files, and `faultline-render` links them.

#![forbid(unsafe_code)]

mod woff;

pub use woff::true_type;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use std::ops::RangeInclusive;

/// One writing system in one weight.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Face {
    /// The name of its file in the npm package `@fontsource/arimo`, and in the page.
    pub file: &'static str,
    /// Whether it is bold.
    pub is_bold: bool,
    /// The characters for which it is tried.
    pub letters: RangeInclusive<char>,
}

const LATIN: RangeInclusive<char> = ' '..='\u{2215}';
const GREEK: RangeInclusive<char> = '\u{370}'..='\u{3ff}';
const CYRILLIC: RangeInclusive<char> = '\u{400}'..='\u{4ff}';

/// All faces, regular and bold Latin first. `web/pack/typeface.mjs` names the same.
pub static FACES: [Face; 6] = [
    Face { file: "arimo-latin-400-normal.woff", is_bold: false, letters: LATIN },
    Face { file: "arimo-latin-700-normal.woff", is_bold: true, letters: LATIN },
    Face { file: "arimo-greek-400-normal.woff", is_bold: false, letters: GREEK },
    Face { file: "arimo-greek-700-normal.woff", is_bold: true, letters: GREEK },
    Face { file: "arimo-cyrillic-400-normal.woff", is_bold: false, letters: CYRILLIC },
    Face { file: "arimo-cyrillic-700-normal.woff", is_bold: true, letters: CYRILLIC },
];

/// The faces that the texts of an SVG picture may need.
pub fn faces_for(svg: &str) -> impl Iterator<Item = &'static Face> {
    let has_text = svg.contains("<text");
    FACES.iter().filter(move |face| has_text && svg.contains(|it| face.letters.contains(&it)))
}

/// An SVG picture that carries these faces, each given with the content of its file. A viewer that
/// ignores them, or has not decoded them yet, shows the next font of the picture's list.
#[must_use]
pub fn embed(svg: &str, faces: &[(&Face, impl AsRef<[u8]>)]) -> String {
    let Some((content, end)) = svg.rsplit_once("</svg>").filter(|_| !faces.is_empty()) else {
        return svg.to_owned();
    };
    let mut whole = [content, "<style>\n"].concat();
    for (face, file) in faces {
        let [first, last] = [face.letters.start(), face.letters.end()].map(|it| u32::from(*it));
        let weight = if face.is_bold { "bold" } else { "normal" };
        whole += &format!(
            "@font-face{{font-family:Arimo;font-weight:{weight};font-display:swap;\
             unicode-range:U+{first:X}-{last:X};src:url(data:font/woff;base64,{})}}\n",
            STANDARD.encode(file),
        );
    }
    whole + "</style>\n</svg>" + end
}
