/** Writes SVG slides as the pages of a PDF, with vector shapes and selectable text. */
import regularFontUrl from '@expo-google-fonts/atkinson-hyperlegible-next/400Regular/AtkinsonHyperlegibleNext_400Regular.ttf?url';
import boldFontUrl from '@expo-google-fonts/atkinson-hyperlegible-next/700Bold/AtkinsonHyperlegibleNext_700Bold.ttf?url';
import { jsPDF } from 'jspdf';
import { svg2pdf } from 'svg2pdf.js';
import { fetchAsBase64 } from '../image-export/files.ts';
import { type PdfFont, splitTextIntoWords } from './pdf-text.ts';

/** The size of a widescreen slide in presentation software, in points. */
const PAGE = { width: 960, height: 540 };
const FONT_FAMILY = 'AtkinsonHyperlegibleNext';
/** jsPDF can't read the app's variable WOFF2 font, so it gets the same typeface as TrueType. */
const FONT_URLS = { normal: regularFontUrl, bold: boldFontUrl };

interface TrueTypeFont {
  /** Returns 0 if the font has no glyph for the character. */
  characterToGlyph(code: number): number;
  widthOfString(text: string, size: number, characterSpacing: number): number;
}

export interface PdfDocument {
  addPage(slide: SVGSVGElement): Promise<void>;
  finish(): Blob;
}

export async function createPdfDocument(title: string): Promise<PdfDocument> {
  const format = [PAGE.width, PAGE.height];
  const pdf = new jsPDF({ unit: 'pt', format, orientation: 'landscape', compress: true, putOnlyUsedFonts: true });
  pdf.setProperties({ title, creator: 'Raftarium' }).setLanguage('en-US').setDisplayMode('fullpage', 'single');
  for (const [style, url] of Object.entries(FONT_URLS)) {
    pdf.addFileToVFS(style, await fetchAsBase64(url));
    pdf.addFont(style, FONT_FAMILY, style);
  }
  // svg2pdf starts with the document's current font, so the regular one is set last.
  const [bold, regular] = ['bold', 'normal'].map(
    (style) => pdf.setFont(FONT_FAMILY, style).getFont().metadata as TrueTypeFont,
  );
  const font: PdfFont = {
    family: FONT_FAMILY,
    hasGlyph: (character) => regular!.characterToGlyph(character.codePointAt(0)!) !== 0,
    measure: (text, isBold) => (isBold ? bold! : regular!).widthOfString(text, 1, 0),
  };
  // A new document already has its first page.
  let hasEmptyPage = true;
  return {
    async addPage(slide) {
      if (!hasEmptyPage) pdf.addPage();
      hasEmptyPage = false;
      splitTextIntoWords(slide, font);
      await svg2pdf(slide, pdf, PAGE);
    },
    finish: () => pdf.output('blob'),
  };
}
