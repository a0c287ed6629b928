/** The words of pharmacy labels and of RxTerms, which spell the same things differently. */

const list = (text: string) => text.trim().split(/\s+/);
/** Reads `word=first,second` into a map from each word to what follows it. */
const table = (text: string) =>
  new Map(
    list(text).map((entry): [string, string[]] => {
      const [word = '', others = ''] = entry.split('=');
      return [word, others.split(',')];
    }),
  );

const phrases: readonly (readonly [RegExp, string])[] = [
  [/\b(?:extended|sustained|controlled)[ -]release\b/g, 'xr'],
  [/\b(?:delayed[ -]release|enteric[ -]coated)\b/g, 'dr'],
  [/\bimmediate[ -]release\b/g, 'ir'],
  [/\bmetered[ -]dose inhaler\b/g, 'mdi'],
  [/\bdry powder inhaler\b/g, 'dpi'],
  [/\bauto[ -]injector\b/g, 'autoinjector'],
  [/\b(?:vit(?:amin)?[ -])?(?:b[ -]?12|cyanocobalamin)\b/g, 'cyanocobalamin'],
  [/\b(?:vit(?:amin)?[ -])?d-?2\b/g, 'ergocalciferol'],
  [/\b(?:vit(?:amin)?[ -])?d-?3\b/g, 'cholecalciferol'],
  [/\b(?:mixed )?amphetamine salts?(?: combo)?\b/g, 'amphetamine dextroamphetamine'],
];

const spellings = table(`
  hydrochlorothiazide=hctz,hct acetaminophen=apap aspirin=asa sulfamethoxazole=smz,smx trimethoprim=tmp
  hydrochloride=hcl,dihydrochloride hydrobromide=hbr chloride=cl sodium=sod,disodium potassium=pot magnesium=mag
  succinate=succ tartrate=tart propionate=prop besylate=besilate
  xr=er,xl,sr,cr,la,cd,xt dr=ec
  tab=tabs,tablet,tablets,caplet cap=caps,capsule,capsules,softgel sol=soln,solution susp=suspension ointment=oint
  pwdr=powder disintegrating=odt sublingual=sl chewable=chew ophthalmic=eye,ophth otic=ear injectable=inj,injection
  mdi=hfa dpi=diskus,ellipta,respiclick,flexhaler,twisthaler,handihaler,inhub inhalant=inhalation,nebulizer,neb
  pen=solostar,flexpen,flextouch,kwikpen,sureclick,sensoready`);
const standardWords = new Map(
  [...spellings].flatMap(([word, others]) => others.map((other) => [other, word])),
);

/** Two salts of an ingredient can be different medicines, as metoprolol succinate and tartrate are. */
export const salts: ReadonlySet<string> = new Set(
  list(`acetate acetonide besylate bisulfate bitartrate bromide calcium carbonate chloride citrate cypionate decanoate
  dimesylate dinitrate dipropionate enanthate fumarate furoate gluconate hyclate hydrobromide hydrochloride lactate
  magnesium malate maleate medoxomil mesylate monohydrate mononitrate nitrate oxalate palmitate pamoate phosphate
  potassium propionate sodium succinate sulfate tartrate tromethamine valerate`),
);

/** A label always says these, so one that doesn't means the plain tablet or capsule. */
export const variants = list('xr disintegrating chewable sublingual');

export const forms: ReadonlySet<string> = new Set([
  ...variants,
  ...list(`dr ir oral pill tab cap sol susp liquid pwdr topical cream ointment gel lotion patch transdermal
  ophthalmic otic nasal spray inhalant inhaler mdi dpi injectable pen autoinjector syringe cartridge vial drops`),
]);

/** What a form also is. */
export const broaderForms = table(`
  mdi=inhaler,inhalant dpi=inhaler,inhalant autoinjector=pen,injectable pen=injectable syringe=injectable
  ophthalmic=drops otic=drops sol=liquid susp=liquid`);

/** What RxTerms may have instead of a form. Older releases call a pen a syringe, and a nasal spray an inhaler. */
export const similarForms = table('pen=syringe spray=nasal vial=injectable');

/** The hours that a release form usually lasts. They tell bupropion XL from SR. */
export const usualHours = new Map([
  ['xl', 24],
  ['sr', 12],
]);

const fillers = new Set(list('and with for usp generic dose prefilled'));

export const toStandardWord = (word: string): string => standardWords.get(word) ?? word;

/** The salts and forms that somebody may have begun to type. */
export const completeWord = (beginning: string): string[] =>
  [...salts, ...forms, ...standardWords.keys()]
    .filter((word) => word.startsWith(beginning))
    .map(toStandardWord);

/** Ignores case, accents, and the commas in numbers. */
export function normalize(text: string): string {
  const plain = text
    .toLowerCase()
    .replaceAll(/[µμ]/g, 'mc')
    .normalize('NFD')
    .replaceAll(/\p{M}|(?<=\d),(?=\d{3})|\ba?(?:nda|bla)\d+/gu, '');
  return phrases.reduce((result, [phrase, word]) => result.replaceAll(phrase, word), plain);
}

/** Takes normalized text, and leaves out its numbers. */
export const splitWords = (text: string): string[] =>
  text.match(/[a-z]+/g)?.filter((word) => !fillers.has(word)) ?? [];

/** In their standard spelling. */
export const toWords = (text = ''): string[] => splitWords(normalize(text)).map(toStandardWord);
