//! The text around a receipt or saved progress, which survives mail and the forms of platforms:
//!
//! ```text
//! FAULTLINE RECEIPT 1 BEGIN
//! eNqrVkrOLy0qTlWyUjIwNDI2MTUzt7BMTEpOSU1T0lHKS8wFyTjm5SnVAgA1uQ0e
//! FAULTLINE END
//! ```
//!
//! Between the lines is JSON, compressed with zlib, whose checksum shows any damage, in base64.
//! Its alphabet has no dash and no underscore, which word processors and Markdown would change.
//!
//! The text around it may be HTML or only look like that, so it is read in several ways. The
//! checksum says which one was right.

use super::mail::{decoded_parts, from_quoted};
use base64::Engine;
use base64::engine::general_purpose::STANDARD_NO_PAD;
use faultline_scenario::base::read_json::parse;
use faultline_scenario::{Error, decode_text, quoted};
use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::decompress_to_vec_zlib_with_limit;
use percent_encoding::percent_decode;
use serde_json::Value;

/// How many bytes a file or text may have.
pub(super) const BYTES_MAX: usize = 2 << 20;
/// How many bytes of JSON it may contain.
pub(super) const JSON_BYTES_MAX: usize = 1 << 20;
/// How many envelopes of one text are looked at: a mail may quote earlier ones.
const COPIES_MAX: usize = 8;
/// How many parts of a mail with an envelope are looked at.
const MAIL_PARTS_MAX: usize = 8;
/// Two envelopes that begin with so many equal letters are taken for copies.
const SAME_START_CHARS: usize = 12;
/// How every envelope that we write begins: the header of zlib.
const PACKED_START: &str = "eN";
/// How many characters an entity of HTML has at most.
const ENTITY_CHARS_MAX: usize = 10;
const LINE_CHARS: usize = 64;
const COMPRESSION_LEVEL: u8 = 9;
const END: &str = "FAULTLINEEND";

/// What an envelope holds.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Contents {
    Receipt,
    Progress,
}

const ALL_CONTENTS: [Contents; 2] = [Contents::Receipt, Contents::Progress];

impl Contents {
    fn word(self) -> &'static str {
        match self {
            Self::Receipt => "RECEIPT",
            Self::Progress => "PROGRESS",
        }
    }

    fn mark(self) -> String {
        ["FAULTLINE", self.word()].concat()
    }

    /// Packs JSON into lines, with this between them.
    pub(super) fn seal(self, json: &str, separator: &str) -> String {
        let packed =
            STANDARD_NO_PAD.encode(compress_to_vec_zlib(json.as_bytes(), COMPRESSION_LEVEL));
        let mut text = ["FAULTLINE ", self.word(), " 1 BEGIN", separator].concat();
        for start in (0..packed.len()).step_by(LINE_CHARS) {
            text.extend([&packed[start..packed.len().min(start + LINE_CHARS)], separator]);
        }
        text + "FAULTLINE END"
    }
}

/// How the text around an envelope is taken.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Reading {
    /// With the tags of HTML, and the escapes of HTML, RTF, mail and forms.
    Marked,
    /// With the escapes alone: `<` and `>` are signs.
    Escaped,
    /// As it stands.
    Plain,
}

/// What a text holds.
pub(super) struct Opened {
    pub(super) contents: Contents,
    pub(super) json: Value,
    /// Whether it also has an envelope that cannot be read, and that is no copy of this one.
    pub(super) has_damaged_other: bool,
}

/// For the text, and for each encoded part of it, its letters in each reading. Those without an
/// envelope are left out.
fn readings(text: &str) -> Vec<[String; 3]> {
    let parts = decoded_parts(text);
    // A mail may have another one attached.
    let inner: Vec<String> = parts.iter().flat_map(|part| decoded_parts(part)).collect();
    let texts = [text].into_iter().chain(parts.iter().chain(&inner).map(String::as_str));
    let read =
        |text| [Reading::Marked, Reading::Escaped, Reading::Plain].map(|it| letters(text, it));
    let has_one = |all: &[String; 3]| ALL_CONTENTS.iter().any(|contents| has(all, *contents));
    texts.map(read).filter(has_one).take(MAIL_PARTS_MAX).collect()
}

fn has(readings: &[String], contents: Contents) -> bool {
    readings.iter().any(|letters| copies(letters, contents).next().is_some())
}

/// What the text has an envelope of, be it a damaged one.
pub(super) fn contents(text: &str) -> Option<Contents> {
    let readings = readings(text);
    ALL_CONTENTS.into_iter().find(|contents| has(readings.as_flattened(), *contents))
}

/// The version and all that follows `BEGIN`, for each envelope.
fn copies(letters: &str, contents: Contents) -> impl Iterator<Item = (&str, &str)> {
    let after_marks: Vec<&str> = letters.split(&contents.mark()).skip(1).take(COPIES_MAX).collect();
    after_marks.into_iter().filter_map(|rest| {
        let (version, rest) = rest.split_at(rest.find(|it: char| !it.is_ascii_digit())?);
        Some((version, rest.strip_prefix("BEGIN")?))
    })
}

/// The text of a file.
pub(super) fn text_of(bytes: &[u8]) -> Result<String, Error> {
    check_size(bytes)?;
    for (start, format) in [(&b"%PDF"[..], "a PDF file"), (b"PK\x03\x04", "a zip or Word file")] {
        if bytes.starts_with(start) {
            return Err(Error::new(format!("it is {format}, and only text can be read")));
        }
    }
    decode_text(bytes)
}

fn check_size(bytes: &[u8]) -> Result<(), Error> {
    match bytes.len() <= BYTES_MAX {
        true => Ok(()),
        false => Err(Error::new(format!("it has more than {BYTES_MAX} bytes"))),
    }
}

/// The JSON in a text; `None` if the text has no envelope. One that is whole counts, whatever
/// incomplete ones stand beside it.
pub(super) fn open(text: &str) -> Result<Option<Opened>, Error> {
    check_size(text.as_bytes())?;
    let (readings, mut first_error) = (readings(text), None);
    for contents in ALL_CONTENTS {
        let mut search = Search::default();
        readings.iter().try_for_each(|part| search.add(part, contents))?;
        let Some((packed, json)) = search.found else {
            first_error = first_error.or(search.unread.into_iter().next().map(|it| it.1));
            continue;
        };
        let json = String::from_utf8(json).map_err(|_| damaged())?;
        let json = parse(&json).map_err(|_| damaged())?;
        let is_other = |rest: &str| {
            rest.starts_with(PACKED_START)
                && rest.get(..SAME_START_CHARS) != packed.get(..SAME_START_CHARS)
        };
        let has_damaged_other = search.unread.iter().any(|(rest, _)| is_other(rest));
        return Ok(Some(Opened { contents, json, has_damaged_other }));
    }
    first_error.map_or(Ok(None), Err)
}

/// The envelopes that were found so far, each with the letters after `BEGIN`.
#[derive(Default)]
struct Search<'a> {
    found: Option<(&'a str, Vec<u8>)>,
    unread: Vec<(&'a str, Error)>,
}

impl<'a> Search<'a> {
    /// Adds the readings of one text. Of what cannot be read, only the best reading tells.
    fn add(&mut self, readings: &'a [String], contents: Contents) -> Result<(), Error> {
        let (mut unread_of_best, mut has_whole) = (Vec::new(), false);
        for (place, letters) in readings.iter().enumerate() {
            if readings[..place].contains(letters) {
                continue;
            }
            let (mut unread, had_whole) = (Vec::new(), has_whole);
            for (version, rest) in copies(letters, contents) {
                match unpack(version, rest) {
                    Ok(json) if self.found.as_ref().is_some_and(|first| first.1 != json) => {
                        let message = "it has several receipts that differ; keep one of them";
                        return Err(Error::new(message));
                    }
                    Ok(json) => (self.found, has_whole) = (Some((rest, json)), true),
                    Err(error) => unread.push((rest, error)),
                }
            }
            if !had_whole && (has_whole || unread_of_best.is_empty()) {
                unread_of_best = unread;
            }
        }
        self.unread.extend(unread_of_best);
        Ok(())
    }
}

fn damaged() -> Error {
    Error::new("it is damaged: a part of it is missing or was changed")
}

fn unpack(version: &str, rest: &str) -> Result<Vec<u8>, Error> {
    if version != "1" {
        let version = quoted(version);
        return Err(Error::new(format!("it has format {version}; this release reads format 1")));
    }
    let (packed, _) = rest
        .split_once(END)
        .ok_or_else(|| Error::new("it is incomplete: its last line, FAULTLINE END, is missing"))?;
    let packed = STANDARD_NO_PAD.decode(packed).map_err(|_| damaged())?;
    decompress_to_vec_zlib_with_limit(&packed, JSON_BYTES_MAX).map_err(|_| damaged())
}

/// The letters of base64 in a text, without what HTML, RTF, mail and forms have made of the gaps.
fn letters(text: &str, reading: Reading) -> String {
    let is_base64 = |it: &u8| it.is_ascii_alphanumeric() || matches!(it, b'+' | b'/');
    if reading == Reading::Plain {
        return text.bytes().filter(is_base64).map(char::from).collect();
    }
    // Quoted-printable may break a line anywhere, also within a tag.
    let bytes: Vec<u8> = percent_decode(&from_quoted(text)).collect();
    let mut letters = String::with_capacity(bytes.len());
    let mut rest = &bytes[..];
    while let [first, after @ ..] = rest {
        let (letter, length) = match first {
            b'<' if reading == Reading::Marked => (None, tag_length(after)),
            b'&' => entity(after),
            b'\\' => (None, escape_length(after)),
            _ => (Some(*first), 0),
        };
        letters.extend(letter.filter(is_base64).map(char::from));
        rest = &after[length..];
    }
    letters
}

/// How long the rest of a tag is; 0 if the `<` before it begins none.
fn tag_length(after: &[u8]) -> usize {
    let begins = after.first().is_some_and(|it| it.is_ascii_alphabetic() || b"/!".contains(it));
    let end = after.iter().position(|it| b"<>".contains(it)).filter(|end| after[*end] == b'>');
    end.filter(|_| begins).map_or(0, |end| end + 1)
}

/// The letter that follows `&` as `#43;` or `plus;`, and the length of that.
fn entity(after: &[u8]) -> (Option<u8>, usize) {
    let Some(end) = after.iter().take(ENTITY_CHARS_MAX).position(|it| *it == b';') else {
        return (None, 0);
    };
    let letter = match &after[..end] {
        [b'#', b'x' | b'X', digits @ ..] => byte(digits, 16),
        [b'#', digits @ ..] => byte(digits, 10),
        b"plus" => Some(b'+'),
        b"sol" => Some(b'/'),
        _ => None,
    };
    (letter, end + 1)
}

/// The length of what follows a backslash: `par` in RTF, `n` or `r` in a string of JSON.
fn escape_length(after: &[u8]) -> usize {
    match after {
        [b'p', b'a', b'r', ..] => 3,
        [b'n' | b'r', ..] => 1,
        _ => 0,
    }
}

fn byte(digits: &[u8], radix: u32) -> Option<u8> {
    u8::from_str_radix(str::from_utf8(digits).ok()?, radix).ok()
}
