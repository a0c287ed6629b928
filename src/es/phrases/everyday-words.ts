/** Word lists for parsing a search text: filler words, negations, and abbreviations. */

const toSet = (words: string): ReadonlySet<string> => new Set(words.split(/\s+/));

/** Stop words, which never tell plans apart, although some names have them. */
export const emptyWords =
  toSet(`+ a about all an and any anything are area around at available be both buy by called can
  carrier carriers client clients companies company compare could county cover coverage covered covering covers
  deductible do does either every everything find for from get give has have having help hios i id im in inc include
  includes including insurance insurances insurer insurers is issuer it just let level like list live lives living llc
  look looking me metal named near need needs of offer offered offering offerings offers on ones only option options or
  our plan plans please policies policy product products pull quote quotes search see sell sells show sold some someone
  something state thanks that the their there through to type up us versus via vs w want wants we what where which who
  with would year you your zip zipcode con del en para planes salud seguro`);

/** Words that are ignored unless they are part of a name, such as "health" in Health Plus. */
export const weakWords =
  toSet(`aca affordable benefits best budget cheap cheaper cheapest cost costs current details
  exchange families family good health healthcare individual individuals inexpensive marketplace medical my network new
  obamacare premium premiums price prices rate rates tier top`);

export const isFiller = (key: string): boolean => emptyWords.has(key) || weakWords.has(key);

/** Before these words, "but" only means "and". */
export const afterJoiningBut = String.raw` (?:no|non|not|nothing|without|under|over|below|above|before|after|at|with|only)(?!\S)`;

/** Phrases that are ignored, such as "low cost," because lists have no filter for them. */
export const emptyPhrases = [
  '(?:health|health care|medical) (?:insurance|plans?|coverage|options)',
  '(?:low|lower|lowest|small) (?:cost|priced?|premiums?|deductible|out of pocket)',
  String.raw`\d\d? (?:years? old|yo)|age \d\d?|family of (?:\d|two|three|four|five|six)`,
  `but(?=${afterJoiningBut})`,
  'zip code|how many|affordable care act|healthcare gov',
].join('|');

/** Phrases that look like filters, but are searched for as text: other kinds of deductible, and an ID with spaces. */
export const literalPhrases = String.raw`(?:family|drug|rx|dental) deductible|\d{5} [a-z]{2} 0\d{0,8}`;

export const negations =
  toSet(`no non not except excluding without arent avoid avoiding barring besides cannot cant doesnt
  dont ex excepting excl exclude excludes hide ignore ignoring isnt minus neither never none nor nothing omit omitting
  outside remove sans shouldnt skip unless wo wont excepto menos ni sin`);

/** Matches a negation of one word or several. */
export const negation = [
  // "Nothing but gold" asks for gold, so "but" alone is no negation.
  `(?<=(?:^| )(?:all|any|anything|every|everything) (?:(?:plans?|states?|years?|levels?|types?|insurers?) )?)but(?!${afterJoiningBut})`,
  'any(?:where|one) but|(?:other|rather) than|instead of|(?:apart|aside) from|(?:leave|filter) out',
  'out of(?! (?:pocket|network|area|country))',
  ...negations,
].join('|');

const spellings = {
  '<': '＜',
  '<=': '≤ ≦ ⩽ =<',
  '>': '＞',
  '>=': '≥ ≧ ⩾ =>',
  advantage: 'adv',
  bronze: 'brz brnz bronce bronzes',
  catastrophic: 'cat',
  deductible: 'ded deduct deductable deductibles deducible deductibe',
  expanded: 'exp',
  gold: 'gld golds oro',
  honolulu: 'oahu',
  individual: 'ind indiv ifp',
  insurance: 'ins insurence insurace',
  mountain: 'mtn',
  not: '<>',
  phoenix: 'phx',
  platinum: 'plat platino',
  preferred: 'pfd',
  saltlakecity: 'slc',
  silver: 'slv slvr silvers plata',
  standard: 'std stnd standardized',
  through: 'thru',
  university: 'univ',
  virtual: 'telehealth telemedicine',
  without: 'w/o',
};

export const abbreviations: ReadonlyMap<string, string> = new Map(
  Object.entries(spellings).flatMap(([word, others]) => others.split(' ').map((other) => [other, word])),
);
