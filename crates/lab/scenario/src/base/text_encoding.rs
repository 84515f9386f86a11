//! The text in the bytes of a file, in the encodings in which editors and shells save it.

use crate::Error;
use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::Encoding;

/// How many bytes the detector reads. It would need minutes for the whole of a long trace.
const SAMPLE_BYTES: usize = 4_096;
/// How many of them come before the first one outside ASCII. The detector scores pairs of letters.
const CONTEXT_BYTES: usize = 16;
/// The detector takes its expectation from a top-level domain, and this one stands for
/// Windows-1252 and Windows-1251. Without it, a single “Hélène” is read as Windows-1250.
const DOMAIN: &[u8] = b"am";

/// Reads a file in the encoding that its byte order mark names, or else in the likeliest one. The
/// mark is no part of the text.
///
/// # Errors
/// If the bytes are no text, or are not all in one encoding. The error names the line.
pub fn decode_text(bytes: &[u8]) -> Result<String, Error> {
    let (text, encoding, is_malformed) = likely_encoding(bytes).decode(bytes);
    let error = |before: &str, what: &str| {
        let line = before.matches('\n').count() + 1;
        Error::new(format!("line {line}: this is not text{what}; save the file as UTF-8"))
    };
    if let Some((before, _)) = text.split_once('\0') {
        return Err(error(before, ": it has a zero byte"));
    }
    if is_malformed {
        let before = text.split(char::REPLACEMENT_CHARACTER).next().unwrap_or_default();
        return Err(error(before, &format!(" in {}, in which the file begins", encoding.name())));
    }
    Ok(text.trim_start_matches('\u{feff}').to_owned())
}

/// The encoding of a file that neither has a byte order mark nor declares a charset.
#[must_use]
pub fn likely_encoding(bytes: &[u8]) -> &'static Encoding {
    let rest = &bytes[Encoding::ascii_valid_up_to(bytes).saturating_sub(CONTEXT_BYTES)..];
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(&rest[..rest.len().min(SAMPLE_BYTES)], rest.len() <= SAMPLE_BYTES);
    detector.guess(Some(DOMAIN), Utf8Detection::Allow)
}

#[cfg(test)]
mod tests {
    use super::*;
    use encoding_rs::WINDOWS_1252;

    const TEXT: &str = "title = \"Größe – “5 €”\"\r\n";

    #[test]
    fn every_encoding_gives_the_same_text() {
        let marked = format!("\u{feff}{TEXT}");
        for bytes in [
            TEXT.as_bytes().to_vec(),
            marked.as_bytes().to_vec(),
            marked.encode_utf16().flat_map(u16::to_le_bytes).collect(),
            marked.encode_utf16().flat_map(u16::to_be_bytes).collect(),
            b"title = \"Gr\xf6\xdfe \x96 \x935 \x80\x94\"\r\n".to_vec(),
        ] {
            assert_eq!(decode_text(&bytes).as_deref(), Ok(TEXT), "{bytes:x?}");
        }
        assert_eq!(decode_text(b"").as_deref(), Ok(""));
        assert_eq!(decode_text(b"a\n\n\xcb\xe8\xe4\xe5\xf0").as_deref(), Ok("a\n\nЛидер"));
    }

    #[test]
    fn a_single_accent_or_sign_is_read_in_windows_1252() {
        let words = "Müller,Østby,José,Muñoz,Zoë,Hélène,Anaïs,Benoît,Loïc,Inês,João,Forlì,Guðrún,\
                     Šimon,O’Brien,5 µs,20 °C,3 × 2,«non»,à la,a – b";
        for word in words.split(',') {
            for form in ["name,id\r\n@,701\r\n", "title = \"@\"\n", "raft 3\nsay @"] {
                let text = form.replace('@', word);
                assert_eq!(decode_text(&WINDOWS_1252.encode(&text).0), Ok(text.clone()));
                assert_eq!(decode_text(text.as_bytes()), Ok(text));
            }
        }
    }

    #[test]
    fn the_sample_may_begin_late_and_end_inside_a_letter() {
        for ascii in SAMPLE_BYTES..SAMPLE_BYTES + 3 {
            let text = format!("{}é{}", "a\n".repeat(ascii), "a".repeat(ascii % 3));
            let text = text + &" €".repeat(SAMPLE_BYTES);
            assert_eq!(decode_text(&WINDOWS_1252.encode(&text).0), Ok(text.clone()));
            assert_eq!(decode_text(text.as_bytes()), Ok(text));
        }
    }

    #[test]
    fn what_could_be_misread_is_refused_with_its_line() {
        let mixed = ["ö".repeat(SAMPLE_BYTES).as_bytes(), b"\n\xf6"].concat();
        for (bytes, why) in [
            (&mixed[..], "line 2: this is not text in UTF-8"),
            (b"\xef\xbb\xbfa\n\xf6", "line 2: this is not text in UTF-8"),
            (b"\xff\xfea\0\n\0\x00\xd8", "line 2: this is not text in UTF-16"),
            (b"\xff\xfea\0b", "line 1: this is not text in UTF-16"),
            (b"a\0\n\0", "line 1: this is not text: it has a zero byte; save the file as UTF-8"),
            (b"PK\x03\x04\0\0", "line 1: this is not text"),
            (b"{\n\xff\0", "line 2: this is not text"),
        ] {
            let said = decode_text(bytes).expect_err("it is no text").to_string();
            assert!(said.starts_with(why), "{said}");
        }
    }
}
