//! The Latin faces of the bundled typeface, as TrueType fonts in a PDF (PDF 1.7, §9.6.3).

use faultline_picture::Font;
use pdf_writer::types::FontFlags;
use pdf_writer::{Filter, Name, Pdf, Rect, Ref};
use yore::code_pages::CP1252;

/// The characters of the encoding that the faces lack.
const LACKING: &str = "ƒ†‡‰ŠŽšžŸ";
/// The code of the space, which is the first with a glyph.
const FIRST_CODE: u8 = b' ';

/// Whether the faces have this character of the encoding.
pub(crate) fn has(letter: char) -> bool {
    !LACKING.contains(letter)
}

/// Writes a face with its TrueType file. PDF measures glyphs in thousandths of their size.
pub(crate) fn write(pdf: &mut Pdf, next: &mut Ref, name: Name, is_bold: bool, file: &[u8]) -> Ref {
    let [font, descriptor, stream] = [(); 3].map(|()| next.bump());
    let width = |code| Font { size: 1_000.0, is_bold }.width(&CP1252.decode(&[code]));
    let mut entries = pdf.indirect(font).dict();
    entries.pair(Name(b"Type"), Name(b"Font")).pair(Name(b"Subtype"), Name(b"TrueType"));
    entries.pair(Name(b"BaseFont"), name).pair(Name(b"Encoding"), Name(b"WinAnsiEncoding"));
    entries.pair(Name(b"FirstChar"), i32::from(FIRST_CODE));
    entries.pair(Name(b"LastChar"), i32::from(u8::MAX)).pair(Name(b"FontDescriptor"), descriptor);
    entries.insert(Name(b"Widths")).array().items((FIRST_CODE..=u8::MAX).map(width));
    drop(entries);
    pdf.font_descriptor(descriptor)
        .name(name)
        .flags(FontFlags::NON_SYMBOLIC)
        .bbox(Rect::new(-482.0, -390.0, 2_796.0, 1_042.0))
        .italic_angle(0.0)
        .ascent(905.0)
        .descent(-212.0)
        .cap_height(688.0)
        .stem_v(if is_bold { 160.0 } else { 90.0 })
        .font_file2(stream);
    let compressed = miniz_oxide::deflate::compress_to_vec_zlib(file, 6);
    let length = i32::try_from(file.len()).unwrap_or(i32::MAX);
    pdf.stream(stream, &compressed).filter(Filter::FlateDecode).pair(Name(b"Length1"), length);
    font
}
