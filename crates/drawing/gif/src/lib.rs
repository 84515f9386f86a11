//! Turns frames of pixels into a GIF. A frame has only the pixels that changed, in colours of its
//! own.
//!
//! The colours are chosen here and not by the library: its quantiser is made for photographs, and
//! gives a plain ground another shade in every frame.

#![forbid(unsafe_code)]

use gif::{DisposalMethod, Encoder, Frame, Repeat};

/// A film ends with the frame with which it has more bytes than this.
pub const FILM_BYTES_MAX: usize = 100 << 20;

/// The index of the pixels that stay as they are. The other 255 are colours.
const UNCHANGED: u8 = 0;

/// Red, green, blue and alpha, as the bytes of a canvas have them.
type Pixel = [u8; 4];

/// A GIF that is being written.
pub struct GifWriter {
    encoder: Encoder<Vec<u8>>,
    width: usize,
    /// The pixels of the last frame, and that frame: the next ones may make it last longer.
    shown: Vec<u8>,
    last: Option<Frame<'static>>,
}

impl GifWriter {
    /// An empty GIF of this size in pixels.
    #[must_use]
    pub fn new([width, height]: [u16; 2], repeats: bool) -> Option<Self> {
        let mut encoder = Encoder::new(Vec::new(), width, height, &[]).ok()?;
        if repeats {
            encoder.set_repeat(Repeat::Infinite).ok()?;
        }
        // No pixel of a frame is transparent, so all of the first one count as changed.
        let shown = vec![0; usize::from(width) * usize::from(height) * 4];
        Some(Self { encoder, width: width.into(), shown, last: None })
    }

    /// How many bytes are written so far.
    #[must_use]
    pub fn byte_count(&self) -> usize {
        self.encoder.get_ref().len()
    }

    /// Adds a frame of the whole size.
    pub fn add(&mut self, pixels: Vec<u8>, duration_ms: u32) -> Option<()> {
        if let Some(frame) = self.changes(&pixels)
            && let Some(last) = self.last.replace(frame)
        {
            self.encoder.write_frame(&last).ok()?;
        }
        self.shown = pixels;
        let last = self.last.as_mut()?;
        last.delay = last.delay.saturating_add(u16::try_from(duration_ms / 10).ok()?);
        Some(())
    }

    /// The file, unless it has no frame.
    #[must_use]
    pub fn finish(mut self) -> Option<Vec<u8>> {
        self.encoder.write_frame(&self.last?).ok()?;
        self.encoder.into_inner().ok()
    }

    /// The smallest frame that has all pixels which differ from those that are shown.
    fn changes(&self, pixels: &[u8]) -> Option<Frame<'static>> {
        let rows = pixels.chunks(self.width * 4).zip(self.shown.chunks(self.width * 4));
        let mut changed: Vec<(usize, usize, Pixel)> = Vec::new();
        for (y, (row, before)) in rows.enumerate().filter(|(_, (row, before))| row != before) {
            // Most of a row is as it was, and long pieces are compared faster than pixels.
            let pieces = (0..).step_by(32).zip(row.chunks(128).zip(before.chunks(128)));
            for (left, (piece, before)) in pieces.filter(|(_, (piece, before))| piece != before) {
                let pairs = (left..).zip(piece.as_chunks().0.iter().zip(before.as_chunks().0));
                changed.extend(pairs.filter(|it| it.1.0 != it.1.1).map(|it| (it.0, y, *it.1.0)));
            }
        }
        let (top, bottom) = (changed.first()?.1, changed.last()?.1);
        let left = changed.iter().map(|it| it.0).min()?;
        let width = changed.iter().map(|it| it.0).max()? - left + 1;
        let runs = || changed.chunk_by(|one, other| one.2 == other.2);
        let palette = Palette::of(runs().map(|run| (run[0].2, run.len() as u64)).collect());
        let mut indices = vec![UNCHANGED; width * (bottom - top + 1)];
        for run in runs() {
            let index = palette.index_of(run[0].2);
            run.iter().for_each(|(x, y, _)| indices[(y - top) * width + x - left] = index);
        }
        Some(Frame {
            dispose: DisposalMethod::Keep,
            transparent: Some(UNCHANGED),
            left: left as u16,
            top: top as u16,
            width: width as u16,
            height: (bottom - top + 1) as u16,
            palette: Some(palette.bytes),
            buffer: indices.into(),
            ..Frame::default()
        })
    }
}

/// The colours of a frame.
struct Palette {
    /// Red, green and blue of each index.
    bytes: Vec<u8>,
    /// Every colour that there is, in order.
    colours: Vec<PixelColour>,
}

struct PixelColour {
    pixel: Pixel,
    count: u64,
    /// The index of the nearest colour in the palette, and the square of the distance to it.
    nearest: u8,
    error: u64,
}

impl Palette {
    /// Takes, again and again, the colour whose pixels together are furthest from the palette. So
    /// grounds and lines get their exact colours, and the shades at their edges share the rest.
    fn of(mut runs: Vec<(Pixel, u64)>) -> Self {
        runs.sort_unstable_by_key(|run| u32::from_be_bytes(run.0));
        let colour = |runs: &[(Pixel, u64)]| PixelColour {
            pixel: runs[0].0,
            count: runs.iter().map(|run| run.1).sum(),
            nearest: UNCHANGED,
            error: u32::MAX.into(),
        };
        let mut colours: Vec<_> = runs.chunk_by(|a, b| a.0 == b.0).map(colour).collect();
        let mut bytes = vec![0; 3];
        for index in 1..=u8::MAX {
            let worst = colours.iter().max_by_key(|colour| colour.count * colour.error);
            let Some(&PixelColour { pixel, error: 1.., .. }) = worst else { break };
            bytes.extend(&pixel[..3]);
            for colour in &mut colours {
                let square =
                    |part: usize| u64::from(pixel[part].abs_diff(colour.pixel[part])).pow(2);
                let error = square(0) + square(1) + square(2);
                if error < colour.error {
                    (colour.nearest, colour.error) = (index, error);
                }
            }
        }
        Self { bytes, colours }
    }

    fn index_of(&self, pixel: Pixel) -> u8 {
        let wanted = u32::from_be_bytes(pixel);
        self.colours[self.colours.partition_point(|it| u32::from_be_bytes(it.pixel) < wanted)]
            .nearest
    }
}
