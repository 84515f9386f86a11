//! Chooses among the bundled faces and the fonts of the system, always in the same order.

use crate::{text_runs, typeface};
use faultline_typeface::true_type;
use resvg::usvg::fontdb::{Database, FaceInfo, ID, Style};
use resvg::usvg::{Font, FontData, FontFamily, FontKey, FontResolver, Options, Resolvers, Tree};
use skrifa::raw::TableProvider;
use skrifa::{FontRef, MetadataProvider};
use std::collections::BTreeMap;
use std::sync::OnceLock;

/// The families that are tried first for a character that the bundled typeface lacks.
const PREFERRED: [&str; 9] = [
    "Liberation Sans",
    "Arial",
    "DejaVu Sans",
    "Noto Sans",
    "Noto Sans CJK SC",
    "Source Han Sans SC",
    "PingFang SC",
    "Hiragino Sans GB",
    "Microsoft YaHei",
];
const WEIGHTS: [u16; 2] = [400, 700];
/// How many split lines are kept for the next frames of a film.
const KEPT_LINES_MAX: usize = 1_000;

/// The bundled faces and the fonts of the system.
pub struct Fonts {
    pub(crate) database: Database,
    /// All faces, the best first: for regular text, and for bold text.
    ranked: [Vec<ID>; 2],
    /// For each character that has been drawn, its best regular and its best bold face.
    chosen: BTreeMap<char, [Option<ID>; 2]>,
    /// Each face at the index of its key, with its file once a text has needed that.
    files: Vec<(ID, OnceLock<Option<FontData>>)>,
    /// Lines of SVG, and the runs that replace them if they need any.
    runs: BTreeMap<String, Option<String>>,
}

impl Fonts {
    /// Finds the fonts that are installed.
    #[must_use]
    pub fn of_system() -> Self {
        let mut database = Database::new();
        for file in typeface::faces().filter_map(|(_, file)| true_type(file)) {
            database.load_font_data(file);
        }
        let bundled: Vec<ID> = database.faces().map(|face| face.id).collect();
        database.load_system_fonts();
        let ranked = WEIGHTS.map(|weight| {
            let mut faces: Vec<&FaceInfo> = database.faces().collect();
            faces.sort_by_cached_key(|face| (!bundled.contains(&face.id), rank(face, weight)));
            faces.into_iter().map(|face| face.id).collect()
        });
        let mut fonts = Self {
            files: database.faces().map(|face| (face.id, OnceLock::new())).collect(),
            database,
            ranked,
            chosen: BTreeMap::new(),
            runs: BTreeMap::new(),
        };
        fonts.choose('?');
        fonts
    }

    /// Whether there is no font for Latin text, as only a build without the typeface can find.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.chosen[&'?'][0].is_none()
    }

    /// The characters so far that no font has. They are drawn as question marks.
    #[must_use]
    pub fn missing(&self) -> String {
        let lacking = self.chosen.iter().filter(|(_, [regular, _])| regular.is_none());
        lacking.map(|(letter, _)| letter).collect()
    }

    /// Reads one of our SVG pictures, and lays its texts out.
    pub(crate) fn read(&mut self, svg: &str) -> Result<Tree, String> {
        if self.is_empty() {
            return Err("this system has no font; install one, such as Liberation Sans".into());
        }
        let mut in_runs = String::new();
        for line in svg.split_inclusive('\n') {
            if !line.is_ascii() && !self.runs.contains_key(line) {
                let runs = text_runs::split(line, self);
                self.runs.insert(line.to_owned(), runs);
            }
            in_runs += self.runs.get(line).and_then(Option::as_deref).unwrap_or(line);
        }
        if self.runs.len() > KEPT_LINES_MAX {
            self.runs.clear();
        }
        let resolvers = Resolvers { font: &Resolver(self), ..Resolvers::default() };
        Tree::from_str(&in_runs, &Options::default(), &resolvers).map_err(|error| error.to_string())
    }

    /// The face that has been chosen for a character, or else the usual one.
    pub(crate) fn best(&self, letter: char, is_bold: bool) -> Option<FontKey> {
        let best = self.chosen.get(&letter).unwrap_or(&self.chosen[&'?'])[usize::from(is_bold)]?;
        self.files.iter().position(|(face, _)| *face == best).map(|index| FontKey(index as u64))
    }

    /// The face that a key stands for.
    pub(crate) fn face(&self, key: FontKey) -> ID {
        self.files[key.0 as usize].0
    }

    /// The file of a face. It is read once, and not again for each frame of a film.
    pub(crate) fn file(&self, key: FontKey) -> Option<FontData> {
        let (face, file) = &self.files[key.0 as usize];
        let copy = |data: &[u8], index| FontData::new(data.to_vec(), index);
        file.get_or_init(|| self.database.with_face_data(*face, copy)).clone()
    }

    /// Chooses the faces of a character, and returns the regular one.
    pub(crate) fn choose(&mut self, letter: char) -> Option<ID> {
        let draws = |data: &[u8], index: u32| {
            // Bitmaps and the outlines of CFF 2 cannot be embedded.
            FontRef::from_index(data, index).is_ok_and(|face| {
                (face.glyf().is_ok() || face.cff().is_ok())
                    && face.sbix().is_err()
                    && face.colr().is_err()
                    && face.charmap().map(letter).is_some()
            })
        };
        let first = |faces: &Vec<ID>| {
            faces.iter().copied().find(|id| self.database.with_face_data(*id, draws) == Some(true))
        };
        self.chosen.entry(letter).or_insert_with(|| self.ranked.each_ref().map(first))[0]
    }
}

/// Gives resvg our faces. The family `U` and a number stands for the best face of that character.
struct Resolver<'a>(&'a Fonts);

impl FontResolver for Resolver<'_> {
    fn select_font(&self, font: &Font) -> Option<FontKey> {
        let letter_of = |family: &FontFamily| {
            let FontFamily::Named(name) = family else { return None };
            char::from_u32(name.strip_prefix('U')?.parse().ok()?)
        };
        self.select_fallback(font.families().iter().find_map(letter_of).unwrap_or('?'), font, &[])
    }

    fn select_fallback(&self, letter: char, font: &Font, tried: &[FontKey]) -> Option<FontKey> {
        self.0.best(letter, font.weight() > 500).filter(|face| !tried.contains(face))
    }

    fn load(&self, key: FontKey) -> Option<FontData> {
        self.0.file(key)
    }
}

fn rank(face: &FaceInfo, weight: u16) -> impl Ord + use<> {
    let is_named = |name: &&str| face.families.iter().any(|(family, _)| family == name);
    (
        face.style != Style::Normal,
        PREFERRED.iter().position(is_named).unwrap_or(PREFERRED.len()),
        !face.post_script_name.contains("Sans"),
        face.stretch.to_number().abs_diff(5),
        face.weight.0.abs_diff(weight),
        face.post_script_name.clone(),
    )
}

/// Joiners, marks of direction and selectors of variants, which need no glyph.
pub(crate) fn is_invisible(letter: char) -> bool {
    matches!(letter, '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}')
        || matches!(letter, '\u{2060}'..='\u{2069}' | '\u{fe00}'..='\u{fe0f}')
}
