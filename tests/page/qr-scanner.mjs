// Reads QR codes with a decoder that is not ours.

import jsQR from "jsqr";

/** @typedef {{ page: import("playwright-core").Page }} PageUser */

/**
 * The text of the QR code in a PNG, as a camera with so many pixels across would see it.
 * @type {(user: PageUser, png: Buffer, width: number) => Promise<string | undefined>}
 */
export async function scan(user, png, width) {
  const grey = await user.page.evaluate(async ([data, width]) => {
    const image = Object.assign(new Image(), { src: `data:image/png;base64,${data}` });
    await image.decode();
    const height = Math.round(width * image.height / image.width);
    const context = new OffscreenCanvas(width, height).getContext("2d");
    context.drawImage(image, 0, 0, width, height);
    const pixels = context.getImageData(0, 0, width, height).data;
    return pixels.filter((_, place) => place % 4 === 1).join();
  }, [png.toString("base64"), width]);
  const values = grey.split(",").map(Number);
  const pixels = Uint8ClampedArray.from({ length: values.length * 4 }, (_, at) => values[at >> 2]);
  return jsQR(pixels, width, values.length / width)?.data;
}
