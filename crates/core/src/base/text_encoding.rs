//! The text in the bytes of a file, in the encodings in which editors and shells save it.

use crate::Error;
use yore::code_pages::CP1252;

/// So many letters outside ASCII in a row are no word of a language that Windows-1252 is for.
const FOREIGN_LETTERS_MIN: usize = 4;

/// Reads UTF-8, UTF-16, UTF-32 or Windows-1252. A byte order mark is no part of the text.
///
/// Without a byte order mark, UTF-16 is recognised if the text begins with a character of ASCII.
/// What is not UTF-8 is taken as Windows-1252.
///
/// # Errors
/// If the bytes are no text, mix two encodings, or seem to be in another code page. The error names
/// the line.
pub fn decode_text(bytes: &[u8]) -> Result<String, Error> {
    let mut text = match bytes {
        [0xff, 0xfe, 0, 0, ..] => utf_32(bytes, u32::from_le_bytes),
        [0, 0, 0xfe, 0xff, ..] => utf_32(bytes, u32::from_be_bytes),
        [0xff, 0xfe, ..] | [1..0x80, 0, ..] => utf_16(bytes, u16::from_le_bytes),
        [0xfe, 0xff, ..] | [0, 1..0x80, ..] => utf_16(bytes, u16::from_be_bytes),
        _ => utf_8_or_windows_1252(bytes),
    }?;
    if let Some(at) = text.find('\0') {
        return Err(not_text(&text.as_bytes()[..at], "this is not text: it has a zero byte"));
    }
    text.drain(..text.len() - text.trim_start_matches('\u{feff}').len());
    Ok(text)
}

fn utf_8_or_windows_1252(bytes: &[u8]) -> Result<String, Error> {
    let first_wrong = match str::from_utf8(bytes) {
        Ok(text) => return Ok(text.to_owned()),
        Err(error) => error.valid_up_to(),
    };
    let advice = |at: usize, what: &str| {
        not_text(&bytes[..at], &format!("this is not text in UTF-8{what}; save the file as UTF-8"))
    };
    if bytes.contains(&0) {
        return Err(advice(first_wrong, ""));
    }
    // A pair such as “ß«” is UTF-8 by chance; those of accented letters and punctuation are not.
    let is_utf_8 = |letter: char| matches!(letter, '\u{a0}'..'\u{180}' | '\u{2000}'..'\u{10000}');
    if bytes.utf8_chunks().any(|chunk| chunk.valid().contains(is_utf_8)) {
        return Err(advice(first_wrong, ", though other parts are"));
    }
    let is_foreign = |word: &[u8]| word.iter().all(|byte| *byte >= 0xc0);
    let foreign = bytes.windows(FOREIGN_LETTERS_MIN).position(is_foreign);
    let unassigned = || bytes.iter().position(|it| matches!(it, 0x81 | 0x8d | 0x8f | 0x90 | 0x9d));
    match foreign.or_else(unassigned) {
        Some(at) => Err(advice(at, ", UTF-16 or Windows-1252")),
        None => Ok(CP1252.decode(bytes).into_owned()),
    }
}

fn utf_16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> Result<String, Error> {
    let (units, rest) = bytes.as_chunks();
    let letters = char::decode_utf16(units.iter().copied().map(unit)).map(Result::ok);
    collect(letters, rest, "this is not text in UTF-16, in which the file begins")
}

fn utf_32(bytes: &[u8], unit: fn([u8; 4]) -> u32) -> Result<String, Error> {
    let (units, rest) = bytes.as_chunks();
    let letters = units.iter().copied().map(unit).map(char::from_u32);
    collect(letters, rest, "this is not text in UTF-32, in which the file begins")
}

/// Joins letters, unless one is invalid or bytes are left over.
fn collect(
    letters: impl Iterator<Item = Option<char>>,
    rest: &[u8],
    what: &str,
) -> Result<String, Error> {
    let mut text = String::new();
    for letter in letters.chain(rest.first().map(|_| None)) {
        text.push(letter.ok_or_else(|| not_text(text.as_bytes(), what))?);
    }
    Ok(text)
}

fn not_text(before: &[u8], what: &str) -> Error {
    let line = before.iter().filter(|byte| **byte == b'\n').count() + 1;
    Error::new(format!("line {line}: {what}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "title = \"Größe – “5 €”\"\r\n";

    #[test]
    fn every_encoding_gives_the_same_text() {
        let marked = format!("\u{feff}{TEXT}");
        let utf_16 = |text: &str, bytes: fn(u16) -> [u8; 2]| -> Vec<u8> {
            text.encode_utf16().flat_map(bytes).collect()
        };
        for bytes in [
            TEXT.as_bytes().to_vec(),
            marked.as_bytes().to_vec(),
            utf_16(&marked, u16::to_le_bytes),
            utf_16(&marked, u16::to_be_bytes),
            utf_16(TEXT, u16::to_le_bytes),
            utf_16(TEXT, u16::to_be_bytes),
            marked.chars().flat_map(|letter| u32::from(letter).to_le_bytes()).collect(),
            b"title = \"Gr\xf6\xdfe \x96 \x935 \x80\x94\"\r\n".to_vec(),
        ] {
            assert_eq!(decode_text(&bytes).as_deref(), Ok(TEXT), "{bytes:x?}");
        }
        assert_eq!(decode_text(b"").as_deref(), Ok(""));
    }

    #[test]
    fn what_could_be_misread_is_refused_with_its_line() {
        for (bytes, why) in [
            (&b"\xc3\xb6\n\xf6"[..], "line 2: this is not text in UTF-8, though other parts are"),
            (b"\xef\xbb\xbfa\n\xf6", "line 2: this is not text in UTF-8, though other parts are"),
            (b"a\n\n\xcb\xe8\xe4\xe5\xf0", "line 3: this is not text in UTF-8, UTF-16 or Windows"),
            (b"\xff\xfea\0\n\0\x00\xd8", "line 2: this is not text in UTF-16"),
            (b"\xff\xfea\0b", "line 1: this is not text in UTF-16"),
            (b"PK\x03\x04\0\0", "line 1: this is not text"),
        ] {
            let said = decode_text(bytes).expect_err("it is no text").to_string();
            assert!(said.starts_with(why), "{said}");
        }
    }
}
