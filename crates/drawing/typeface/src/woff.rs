//! Unpacks a font for the web (WOFF 1.0), whose tables are compressed one by one.

use miniz_oxide::inflate::decompress_to_vec_zlib_with_limit;

/// The bytes of the header, and of each entry in the directory of tables that follows it.
const WOFF_HEADER: usize = 44;
const WOFF_ENTRY: usize = 20;
/// The same in a TrueType file.
const HEADER: usize = 12;
const ENTRY: usize = 16;

/// The TrueType file in a WOFF file, unless that is damaged.
#[must_use]
pub fn true_type(woff: &[u8]) -> Option<Vec<u8>> {
    let (header, directory) = woff.split_first_chunk::<WOFF_HEADER>()?;
    let flavour = &header.strip_prefix(b"wOFF")?[..4];
    let count = u16::from_be_bytes([header[12], header[13]]);
    let entries = directory.as_chunks::<WOFF_ENTRY>().0.get(..count.into())?;
    // The header of TrueType has the parameters of a binary search in its directory.
    let (bytes, steps) = (count.checked_mul(ENTRY as u16)?, count.checked_ilog2()? as u16);
    let range = (ENTRY as u16) << steps;
    let mut font = flavour.to_vec();
    font.extend([count, range, steps, bytes - range].map(u16::to_be_bytes).as_flattened());
    let mut tables = Vec::new();
    for entry in entries {
        let &[tag, offset, packed, length, checksum] = entry.as_chunks::<4>().0 else {
            return None;
        };
        let number = |bytes| u32::from_be_bytes(bytes) as usize;
        let stored = woff.get(number(offset)..)?.get(..number(packed))?;
        let start = u32::try_from(HEADER + usize::from(bytes) + tables.len()).ok()?;
        font.extend([tag, checksum, start.to_be_bytes(), length].as_flattened());
        match packed == length {
            true => tables.extend(stored),
            false => tables.extend(decompress_to_vec_zlib_with_limit(stored, number(length)).ok()?),
        }
        tables.resize(tables.len().next_multiple_of(4), 0);
    }
    Some([font, tables].concat())
}
