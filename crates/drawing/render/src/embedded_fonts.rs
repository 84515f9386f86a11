//! Texts of a PDF in any fonts, of which it embeds the glyphs that it uses.

use crate::Fonts;
use crate::fonts::is_invisible;
use faultline_lab::drawing::write_text;
use faultline_pdf::Typesetter;
use faultline_picture::{Font, Rect};
use pdf_writer::types::{CidFontType, FontFlags, SystemInfo, UnicodeCmap};
use pdf_writer::{Content, Filter, Name, Pdf, Ref, Str};
use resvg::usvg::Node;
use resvg::usvg::fontdb::ID;
use resvg::usvg::layout::PositionedGlyph;
use skrifa::attribute::Weight;
use skrifa::instance::{LocationRef, Size};
use skrifa::raw::TableProvider;
use skrifa::{FontRef, MetadataProvider, Tag};
use std::collections::BTreeMap;
use subsetter::GlyphRemapper;

/// Glyphs are addressed by their numbers in the subset.
const IDENTITY: SystemInfo<'_> =
    SystemInfo { registry: Str(b"Adobe"), ordering: Str(b"Identity"), supplement: 0 };
/// PDF measures glyphs in thousandths of the size of their font.
const UNITS: f32 = 1_000.0;

pub(crate) struct EmbeddedFonts<'a> {
    fonts: &'a mut Fonts,
    subsets: Vec<Subset>,
    /// The characters whose font could not be embedded.
    unembedded: String,
}

/// The glyphs of one face that have been drawn.
struct Subset {
    face: ID,
    units_per_em: f32,
    numbers: GlyphRemapper,
    /// The text of each glyph, by its number in the subset, for copying and searching.
    texts: BTreeMap<u16, String>,
}

impl<'a> EmbeddedFonts<'a> {
    pub(crate) fn new(fonts: &'a mut Fonts) -> Self {
        Self { fonts, subsets: Vec::new(), unembedded: String::new() }
    }

    /// The index of the subset of a face.
    fn subset_of(&mut self, face: ID) -> Option<usize> {
        self.subsets.iter().position(|subset| subset.face == face).or_else(|| {
            let units = |data: &[u8], index| {
                Some(FontRef::from_index(data, index).ok()?.head().ok()?.units_per_em())
            };
            let units_per_em = self.fonts.database.with_face_data(face, units)??.into();
            let (numbers, texts) = (GlyphRemapper::new(), BTreeMap::new());
            self.subsets.push(Subset { face, units_per_em, numbers, texts });
            Some(self.subsets.len() - 1)
        })
    }

    fn draw_glyphs(&mut self, content: &mut Content, glyphs: &[PositionedGlyph]) {
        let Some(index) = self.subset_of(self.fonts.face(glyphs[0].font)) else { return };
        let (subset, size) = (&mut self.subsets[index], glyphs[0].font_size());
        content.set_font(Name(name(index).as_bytes()), size);
        let round = |value: f32| (value * 1_000.0).round() / 1_000.0;
        for glyph in glyphs {
            // A PDF has 16 bits for a glyph. Number 0 is the font's box for a missing one.
            let number = subset.numbers.remap(u16::try_from(glyph.id.0).unwrap_or(0));
            if !glyph.text.chars().all(is_invisible) {
                subset.texts.entry(number).or_insert_with(|| glyph.text.clone());
            }
            let (place, scale) = (glyph.transform(), subset.units_per_em / size);
            let matrix = [place.sx * scale, 0.0, 0.0, -place.sy * scale, place.tx, place.ty];
            content.set_text_matrix(matrix.map(round)).show(Str(&number.to_be_bytes()));
        }
    }
}

impl Typesetter for EmbeddedFonts<'_> {
    /// The line is laid out as it is for a PNG, with ligatures, directions and other fonts.
    fn draw(&mut self, content: &mut Content, rect: Rect, text: &str, font: Font) {
        let mut svg =
            "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"1\" height=\"1\">\n".to_owned();
        // Writing to a string cannot fail.
        let _ = write_text(&mut svg, rect, text, font, "black");
        svg += "</svg>";
        let tree = self.fonts.read(&svg).expect("there are fonts, and the text is escaped");
        let spans = tree.root().children().iter().flat_map(|node| match node {
            Node::Text(run) => run.layouted(),
            _ => &[],
        });
        content.begin_text();
        for span in spans {
            for glyphs in span.positioned_glyphs.chunk_by(|one, next| one.font == next.font) {
                self.draw_glyphs(content, glyphs);
            }
        }
        content.end_text();
    }

    fn write_fonts(&mut self, pdf: &mut Pdf, next: &mut Ref) -> Vec<(String, Ref)> {
        let mut written = Vec::new();
        for (index, subset) in self.subsets.iter().enumerate() {
            let database = &self.fonts.database;
            let family = database.face(subset.face).map_or("", |face| &face.post_script_name);
            let full_name = format!("{}+{family}", subset.tag());
            let write = |data: &[u8], place| subset.write(pdf, next, &full_name, data, place);
            match database.with_face_data(subset.face, write).flatten() {
                Some(id) => written.push((name(index), id)),
                None => self.unembedded.extend(subset.texts.values().map(String::as_str)),
            }
        }
        written
    }

    fn missing(&self) -> String {
        self.fonts.missing() + &self.unembedded
    }
}

impl Subset {
    /// Six capitals that tell it from other subsets of its face, as in a document with two figures.
    fn tag(&self) -> String {
        let mix = |hash: u32, glyph: u16| (hash ^ u32::from(glyph)).wrapping_mul(16_777_619);
        let hash = self.numbers.remapped_gids().fold(2_166_136_261, mix);
        (0..6).map(|place| char::from(b'A' + (hash / 26_u32.pow(place) % 26) as u8)).collect()
    }

    /// Writes it as a composite font (PDF 1.7, §9.7), unless its file is damaged.
    fn write(
        &self,
        pdf: &mut Pdf,
        next: &mut Ref,
        name: &str,
        data: &[u8],
        at: u32,
    ) -> Option<Ref> {
        let face = FontRef::from_index(data, at).ok()?;
        let file = subsetter::subset(data, at, &self.numbers).ok()?;
        let is_cff = face.glyf().is_err();
        let cff = FontRef::new(&file).ok()?.table_data(Tag::new(b"CFF "));
        let program = if is_cff { cff?.as_bytes() } else { &file };
        let [font, glyphs, descriptor, stream, texts] = [(); 5].map(|()| next.bump());
        let (name, scale) = (Name(name.as_bytes()), UNITS / self.units_per_em);
        pdf.type0_font(font)
            .base_font(name)
            .encoding_predefined(Name(b"Identity-H"))
            .descendant_font(glyphs)
            .to_unicode(texts);
        let mut cid_font = pdf.cid_font(glyphs);
        cid_font.subtype(if is_cff { CidFontType::Type0 } else { CidFontType::Type2 });
        cid_font.base_font(name).system_info(IDENTITY).font_descriptor(descriptor);
        if !is_cff {
            cid_font.cid_to_gid_map_predefined(Name(b"Identity"));
        }
        let advances = face.glyph_metrics(Size::unscaled(), LocationRef::default());
        let width = |glyph: u16| advances.advance_width(glyph.into()).unwrap_or(0.0) * scale;
        cid_font.widths().consecutive(0, self.numbers.remapped_gids().map(width));
        drop(cid_font);

        let metrics = face.metrics(Size::unscaled(), LocationRef::default());
        let (bounds, scaled) = (metrics.bounds.unwrap_or_default(), |units: f32| units * scale);
        let [left, bottom, right, top] =
            [bounds.x_min, bounds.y_min, bounds.x_max, bounds.y_max].map(scaled);
        pdf.font_descriptor(descriptor)
            .name(name)
            .flags(FontFlags::SYMBOLIC)
            .bbox(pdf_writer::Rect::new(left, bottom, right, top))
            .italic_angle(0.0)
            .ascent(scaled(metrics.ascent))
            .descent(scaled(metrics.descent))
            .cap_height(scaled(metrics.cap_height.unwrap_or(metrics.ascent)))
            .stem_v(if face.attributes().weight >= Weight::BOLD { 160.0 } else { 90.0 })
            .pair(Name(if is_cff { b"FontFile3" } else { b"FontFile2" }), stream);
        let compressed = miniz_oxide::deflate::compress_to_vec_zlib(program, 6);
        let mut embedded = pdf.stream(stream, &compressed);
        embedded.filter(Filter::FlateDecode);
        if is_cff {
            embedded.pair(Name(b"Subtype"), Name(b"CIDFontType0C"));
        } else {
            embedded.pair(Name(b"Length1"), i32::try_from(program.len()).ok()?);
        }
        drop(embedded);

        let mut map = UnicodeCmap::new(Name(b"Custom"), IDENTITY);
        self.texts.iter().for_each(|(number, text)| map.pair_with_multiple(*number, text.chars()));
        pdf.cmap(texts, &map.finish());
        Some(font)
    }
}

fn name(index: usize) -> String {
    format!("Font{index}")
}
