export { FaultGlyph, FaultShape, type FaultGlyphKind } from './FaultGlyph.tsx';
export { MessageGlyph, MessageShape, messageTipOffset, type MessageGlyphKind } from './MessageGlyph.tsx';
export { OUTLINE_OF_ROLE, RoleGlyph, RoleShape, type GlyphRole, type GlyphStatus } from './RoleGlyph.tsx';
export { diamondDashes, outlinePath, type RoleOutline } from './outlines.ts';
export { termBulletHalfWidth, TermBullet, TermBulletShape } from './TermBullet.tsx';
export { DiskWriteGlyph, DiskWriteShape } from './DiskWriteGlyph.tsx';
export { TermPatterns } from './TermPatterns.tsx';
