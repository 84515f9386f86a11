//! Splits a line of text into runs that have one direction, one writing system and one font.
//!
//! resvg shapes a whole line by the rules of its first letter, and draws boxes if two fonts give
//! it different numbers of glyphs.

use crate::Fonts;
use crate::fonts::is_invisible;
use faultline_scenario::export_text::xml_text;
use harfrust::Direction::{LeftToRight, RightToLeft};
use harfrust::{Buffer, ShapeOptions, ShaperFont};
use resvg::usvg::fontdb::ID;
use unicode_bidi::{Level, ParagraphBidiInfo};
use unicode_script::{Script, UnicodeScript};

struct Run {
    text: String,
    /// Its first character, which chooses the face.
    first: char,
    /// A run without one has question marks.
    face: Option<ID>,
    script: Script,
    is_right_to_left: bool,
}

/// The elements that replace a line of our SVG, unless the usual font draws it as it is. A text
/// that is too wide for its space gets a smaller font, so that its letters keep their shapes.
pub(crate) fn split(line: &str, fonts: &mut Fonts) -> Option<String> {
    let (tag, text) =
        line.trim_end().strip_prefix("<text")?.strip_suffix("</text>")?.split_once('>')?;
    let attribute = |name: &str| tag.split_once(&format!(" {name}=\""))?.1.split('"').next();
    let number = |name: &str| attribute(name)?.parse::<f32>().ok();
    let (runs, usual) = (runs(&unescaped(text), fonts), fonts.choose('?'));
    if number("textLength").is_some() && runs.iter().all(|run| run.face == usual) {
        return None;
    }
    let (size, baseline, fill) = (number("font-size")?, number("y")?, attribute("fill")?);
    let weight = attribute("font-weight").unwrap_or("normal");
    let measure = |run: &Run| width_of(run, weight == "bold", fonts).unwrap_or_default();
    let widths: Vec<f32> = runs.iter().map(measure).collect();
    let whole: f32 = widths.iter().sum();
    let size = size.min(number("textLength").or(number("data-width"))? / whole);
    let mut left = number("x")?;
    if attribute("text-anchor") == Some("end") {
        left -= whole * size;
    }
    let mut elements = String::new();
    for (run, width) in runs.iter().zip(widths) {
        // Without the mark at its end, a final space would move to the right.
        let (start, end) = if run.is_right_to_left { ("\u{202e}", "\u{200f}") } else { ("", "") };
        elements += &format!(
            "<text x=\"{left}\" y=\"{baseline}\" font-size=\"{size}\" font-weight=\"{weight}\" \
             font-family=\"U{}\" fill=\"{fill}\" xml:space=\"preserve\">\
             {start}{}{end}</text>\n",
            u32::from(run.first),
            xml_text(&run.text),
        );
        left += width * size;
    }
    Some(elements)
}

/// The runs of a text, from left to right.
fn runs(text: &str, fonts: &mut Fonts) -> Vec<Run> {
    let (levels, parts) =
        ParagraphBidiInfo::new(text, Some(Level::ltr())).visual_runs(0..text.len());
    let mut all = Vec::new();
    for part in parts {
        let is_right_to_left = levels[part.start].is_rtl();
        let mut runs: Vec<Run> = Vec::new();
        // Of the invisible characters, only joiners still matter.
        let matters = |it: &char| !is_invisible(*it) || matches!(it, '\u{200c}' | '\u{200d}');
        for letter in text[part].chars().filter(matters) {
            let face = fonts.choose(if is_invisible(letter) { ' ' } else { letter });
            let (script, letter) = (letter.script(), if face.is_some() { letter } else { '?' });
            let continues = |run: &&mut Run| match script {
                Script::Inherited if face.is_some() => true,
                Script::Common => run.face == face,
                _ => run.face == face && run.script == script,
            };
            match runs.last_mut().filter(continues) {
                Some(run) => run.text.push(letter),
                None => runs.push(Run {
                    text: letter.into(),
                    first: letter,
                    face,
                    script,
                    is_right_to_left,
                }),
            }
        }
        if is_right_to_left {
            runs.reverse();
        }
        all.append(&mut runs);
    }
    all
}

/// The width of a run, as a multiple of the font's size.
fn width_of(run: &Run, is_bold: bool, fonts: &Fonts) -> Option<f32> {
    let file = fonts.file(fonts.best(run.first, is_bold)?)?;
    let face = harfrust::Font::new(file.data, file.index)?;
    let mut buffer = Buffer::new();
    buffer.push_str(&run.text);
    buffer.set_direction(if run.is_right_to_left { RightToLeft } else { LeftToRight });
    buffer.guess_segment_properties();
    harfrust::shape(&ShaperFont::new(&face), &mut buffer, ShapeOptions::new()).ok()?;
    let units: f32 = buffer.glyph_positions().iter().map(|glyph| glyph.x_advance as f32).sum();
    Some(units / f32::from(face.units_per_em()))
}

/// The reverse of [`xml_text`].
fn unescaped(text: &str) -> String {
    text.replace("&lt;", "<").replace("&gt;", ">").replace("&quot;", "\"").replace("&amp;", "&")
}
