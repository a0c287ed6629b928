// ../../src/lib/hide-passwords.ts
var credentials = /(:\/\/[^\s:/"]*):(?:[^\s/"\\]|\\.)+@/g;
function hidePasswords(text) {
  return text.replace(credentials, "$1:***@");
}

// ../../src/lib/error-reason.ts
function toReason(error) {
  const message = error instanceof Error ? error.message : String(error);
  return hidePasswords(message).replace(". Is the computer able to access the url?", "");
}

// ../../src/lib/failure.ts
class Failure extends Error {
  name = "Failure";
  code;
  detail;
  retryAfterS;
  reason;
  members;
  constructor(code, detail, options = {}) {
    super(`${code}: ${detail}`, options.cause === undefined ? {} : { cause: options.cause });
    this.code = code;
    this.detail = detail;
    this.retryAfterS = options.retryAfterS;
    this.reason = options.reason;
    this.members = options.members;
  }
}

// ../../src/published/format.ts
var folderFormat = 1;
var manifestPath = "planbase.json";
var toPlacesPart = (start) => start.slice(0, /^\d/.test(start) ? 2 : 1);
var hasStateAndYear = (objectId, { state, planYear }) => objectId.includes(state) && objectId.includes(String(planYear));
var nameLength = 20;
async function toFileName(bytes) {
  const digest = new Uint8Array(await crypto.subtle.digest("SHA-256", bytes), 0, nameLength);
  return String.fromCharCode(...digest.map((byte) => 97 + byte % 26));
}
var isFileName = (name) => typeof name === "string" && /^[a-z]{20}$/.test(name);
var toDataPath = (name) => `data/${name}.json`;

// ../../src/published/folder.ts
async function openFolder(readFile) {
  const manifest = await readJson(readFile, manifestPath);
  if (typeof manifest?.format !== "number" || typeof manifest.org !== "string")
    throw damaged(manifestPath);
  if (manifest.format > folderFormat) {
    const detail = `These plans were published in format ${manifest.format}, and this version reads up to ${folderFormat}. Upgrade Planbase, or reload the page.`;
    throw new Failure("unavailable", detail);
  }
  const read = (name) => readData(readFile, name);
  return { manifest, contents: await read(manifest.contents), read };
}
async function readData(readFile, name) {
  if (!isFileName(name))
    throw damaged(manifestPath);
  return await readJson(readFile, toDataPath(name), name);
}
async function readJson(readFile, path, name) {
  const bytes = await readFile(path).catch((cause) => {
    const remedy = name === undefined ? "Check that plans are published there." : "If the plans were updated, open them again.";
    throw new Failure("unavailable", `The published file ${path} cannot be read: ${toReason(cause)}. ${remedy}`, { cause });
  });
  if (name !== undefined && globalThis.crypto?.subtle !== undefined && await toFileName(bytes) !== name)
    throw damaged(path);
  try {
    return JSON.parse(new TextDecoder().decode(bytes));
  } catch {
    throw damaged(path);
  }
}
var damaged = (path) => new Failure("unavailable", `The published file ${path} is damaged. Upload the folder again, or publish its plans again.`);
var downloadTimeoutMs = 120000;
var readFromHost = (url) => async (path) => {
  const cache = path === manifestPath ? "no-cache" : "default";
  const signal = AbortSignal.timeout(downloadTimeoutMs);
  const response = await fetch(new URL(path, url), { cache, referrerPolicy: "no-referrer", signal });
  if (!response.ok)
    throw new Error(`HTTP ${response.status}`);
  return new Uint8Array(await response.arrayBuffer());
};

// ../../src/places/generated/counties.json
var counties_default = {
  "10001": "Kent County, DE",
  "10003": "New Castle County, DE",
  "10005": "Sussex County, DE",
  "11001": "District of Columbia, DC",
  "12001": "Alachua County, FL",
  "12003": "Baker County, FL",
  "12005": "Bay County, FL",
  "12007": "Bradford County, FL",
  "12009": "Brevard County, FL",
  "12011": "Broward County, FL",
  "12013": "Calhoun County, FL",
  "12015": "Charlotte County, FL",
  "12017": "Citrus County, FL",
  "12019": "Clay County, FL",
  "12021": "Collier County, FL",
  "12023": "Columbia County, FL",
  "12027": "DeSoto County, FL",
  "12029": "Dixie County, FL",
  "12031": "Duval County, FL",
  "12033": "Escambia County, FL",
  "12035": "Flagler County, FL",
  "12037": "Franklin County, FL",
  "12039": "Gadsden County, FL",
  "12041": "Gilchrist County, FL",
  "12043": "Glades County, FL",
  "12045": "Gulf County, FL",
  "12047": "Hamilton County, FL",
  "12049": "Hardee County, FL",
  "12051": "Hendry County, FL",
  "12053": "Hernando County, FL",
  "12055": "Highlands County, FL",
  "12057": "Hillsborough County, FL",
  "12059": "Holmes County, FL",
  "12061": "Indian River County, FL",
  "12063": "Jackson County, FL",
  "12065": "Jefferson County, FL",
  "12067": "Lafayette County, FL",
  "12069": "Lake County, FL",
  "12071": "Lee County, FL",
  "12073": "Leon County, FL",
  "12075": "Levy County, FL",
  "12077": "Liberty County, FL",
  "12079": "Madison County, FL",
  "12081": "Manatee County, FL",
  "12083": "Marion County, FL",
  "12085": "Martin County, FL",
  "12086": "Miami-Dade County, FL",
  "12087": "Monroe County, FL",
  "12089": "Nassau County, FL",
  "12091": "Okaloosa County, FL",
  "12093": "Okeechobee County, FL",
  "12095": "Orange County, FL",
  "12097": "Osceola County, FL",
  "12099": "Palm Beach County, FL",
  "12101": "Pasco County, FL",
  "12103": "Pinellas County, FL",
  "12105": "Polk County, FL",
  "12107": "Putnam County, FL",
  "12109": "St. Johns County, FL",
  "12111": "St. Lucie County, FL",
  "12113": "Santa Rosa County, FL",
  "12115": "Sarasota County, FL",
  "12117": "Seminole County, FL",
  "12119": "Sumter County, FL",
  "12121": "Suwannee County, FL",
  "12123": "Taylor County, FL",
  "12125": "Union County, FL",
  "12127": "Volusia County, FL",
  "12129": "Wakulla County, FL",
  "12131": "Walton County, FL",
  "12133": "Washington County, FL",
  "13001": "Appling County, GA",
  "13003": "Atkinson County, GA",
  "13005": "Bacon County, GA",
  "13007": "Baker County, GA",
  "13009": "Baldwin County, GA",
  "13011": "Banks County, GA",
  "13013": "Barrow County, GA",
  "13015": "Bartow County, GA",
  "13017": "Ben Hill County, GA",
  "13019": "Berrien County, GA",
  "13021": "Bibb County, GA",
  "13023": "Bleckley County, GA",
  "13025": "Brantley County, GA",
  "13027": "Brooks County, GA",
  "13029": "Bryan County, GA",
  "13031": "Bulloch County, GA",
  "13033": "Burke County, GA",
  "13035": "Butts County, GA",
  "13037": "Calhoun County, GA",
  "13039": "Camden County, GA",
  "13043": "Candler County, GA",
  "13045": "Carroll County, GA",
  "13047": "Catoosa County, GA",
  "13049": "Charlton County, GA",
  "13051": "Chatham County, GA",
  "13053": "Chattahoochee County, GA",
  "13055": "Chattooga County, GA",
  "13057": "Cherokee County, GA",
  "13059": "Clarke County, GA",
  "13061": "Clay County, GA",
  "13063": "Clayton County, GA",
  "13065": "Clinch County, GA",
  "13067": "Cobb County, GA",
  "13069": "Coffee County, GA",
  "13071": "Colquitt County, GA",
  "13073": "Columbia County, GA",
  "13075": "Cook County, GA",
  "13077": "Coweta County, GA",
  "13079": "Crawford County, GA",
  "13081": "Crisp County, GA",
  "13083": "Dade County, GA",
  "13085": "Dawson County, GA",
  "13087": "Decatur County, GA",
  "13089": "DeKalb County, GA",
  "13091": "Dodge County, GA",
  "13093": "Dooly County, GA",
  "13095": "Dougherty County, GA",
  "13097": "Douglas County, GA",
  "13099": "Early County, GA",
  "13101": "Echols County, GA",
  "13103": "Effingham County, GA",
  "13105": "Elbert County, GA",
  "13107": "Emanuel County, GA",
  "13109": "Evans County, GA",
  "13111": "Fannin County, GA",
  "13113": "Fayette County, GA",
  "13115": "Floyd County, GA",
  "13117": "Forsyth County, GA",
  "13119": "Franklin County, GA",
  "13121": "Fulton County, GA",
  "13123": "Gilmer County, GA",
  "13125": "Glascock County, GA",
  "13127": "Glynn County, GA",
  "13129": "Gordon County, GA",
  "13131": "Grady County, GA",
  "13133": "Greene County, GA",
  "13135": "Gwinnett County, GA",
  "13137": "Habersham County, GA",
  "13139": "Hall County, GA",
  "13141": "Hancock County, GA",
  "13143": "Haralson County, GA",
  "13145": "Harris County, GA",
  "13147": "Hart County, GA",
  "13149": "Heard County, GA",
  "13151": "Henry County, GA",
  "13153": "Houston County, GA",
  "13155": "Irwin County, GA",
  "13157": "Jackson County, GA",
  "13159": "Jasper County, GA",
  "13161": "Jeff Davis County, GA",
  "13163": "Jefferson County, GA",
  "13165": "Jenkins County, GA",
  "13167": "Johnson County, GA",
  "13169": "Jones County, GA",
  "13171": "Lamar County, GA",
  "13173": "Lanier County, GA",
  "13175": "Laurens County, GA",
  "13177": "Lee County, GA",
  "13179": "Liberty County, GA",
  "13181": "Lincoln County, GA",
  "13183": "Long County, GA",
  "13185": "Lowndes County, GA",
  "13187": "Lumpkin County, GA",
  "13189": "McDuffie County, GA",
  "13191": "McIntosh County, GA",
  "13193": "Macon County, GA",
  "13195": "Madison County, GA",
  "13197": "Marion County, GA",
  "13199": "Meriwether County, GA",
  "13201": "Miller County, GA",
  "13205": "Mitchell County, GA",
  "13207": "Monroe County, GA",
  "13209": "Montgomery County, GA",
  "13211": "Morgan County, GA",
  "13213": "Murray County, GA",
  "13215": "Muscogee County, GA",
  "13217": "Newton County, GA",
  "13219": "Oconee County, GA",
  "13221": "Oglethorpe County, GA",
  "13223": "Paulding County, GA",
  "13225": "Peach County, GA",
  "13227": "Pickens County, GA",
  "13229": "Pierce County, GA",
  "13231": "Pike County, GA",
  "13233": "Polk County, GA",
  "13235": "Pulaski County, GA",
  "13237": "Putnam County, GA",
  "13239": "Quitman County, GA",
  "13241": "Rabun County, GA",
  "13243": "Randolph County, GA",
  "13245": "Richmond County, GA",
  "13247": "Rockdale County, GA",
  "13249": "Schley County, GA",
  "13251": "Screven County, GA",
  "13253": "Seminole County, GA",
  "13255": "Spalding County, GA",
  "13257": "Stephens County, GA",
  "13259": "Stewart County, GA",
  "13261": "Sumter County, GA",
  "13263": "Talbot County, GA",
  "13265": "Taliaferro County, GA",
  "13267": "Tattnall County, GA",
  "13269": "Taylor County, GA",
  "13271": "Telfair County, GA",
  "13273": "Terrell County, GA",
  "13275": "Thomas County, GA",
  "13277": "Tift County, GA",
  "13279": "Toombs County, GA",
  "13281": "Towns County, GA",
  "13283": "Treutlen County, GA",
  "13285": "Troup County, GA",
  "13287": "Turner County, GA",
  "13289": "Twiggs County, GA",
  "13291": "Union County, GA",
  "13293": "Upson County, GA",
  "13295": "Walker County, GA",
  "13297": "Walton County, GA",
  "13299": "Ware County, GA",
  "13301": "Warren County, GA",
  "13303": "Washington County, GA",
  "13305": "Wayne County, GA",
  "13307": "Webster County, GA",
  "13309": "Wheeler County, GA",
  "13311": "White County, GA",
  "13313": "Whitfield County, GA",
  "13315": "Wilcox County, GA",
  "13317": "Wilkes County, GA",
  "13319": "Wilkinson County, GA",
  "13321": "Worth County, GA",
  "15001": "Hawaii County, HI",
  "15003": "Honolulu County, HI",
  "15005": "Kalawao County, HI",
  "15007": "Kauai County, HI",
  "15009": "Maui County, HI",
  "16001": "Ada County, ID",
  "16003": "Adams County, ID",
  "16005": "Bannock County, ID",
  "16007": "Bear Lake County, ID",
  "16009": "Benewah County, ID",
  "16011": "Bingham County, ID",
  "16013": "Blaine County, ID",
  "16015": "Boise County, ID",
  "16017": "Bonner County, ID",
  "16019": "Bonneville County, ID",
  "16021": "Boundary County, ID",
  "16023": "Butte County, ID",
  "16025": "Camas County, ID",
  "16027": "Canyon County, ID",
  "16029": "Caribou County, ID",
  "16031": "Cassia County, ID",
  "16033": "Clark County, ID",
  "16035": "Clearwater County, ID",
  "16037": "Custer County, ID",
  "16039": "Elmore County, ID",
  "16041": "Franklin County, ID",
  "16043": "Fremont County, ID",
  "16045": "Gem County, ID",
  "16047": "Gooding County, ID",
  "16049": "Idaho County, ID",
  "16051": "Jefferson County, ID",
  "16053": "Jerome County, ID",
  "16055": "Kootenai County, ID",
  "16057": "Latah County, ID",
  "16059": "Lemhi County, ID",
  "16061": "Lewis County, ID",
  "16063": "Lincoln County, ID",
  "16065": "Madison County, ID",
  "16067": "Minidoka County, ID",
  "16069": "Nez Perce County, ID",
  "16071": "Oneida County, ID",
  "16073": "Owyhee County, ID",
  "16075": "Payette County, ID",
  "16077": "Power County, ID",
  "16079": "Shoshone County, ID",
  "16081": "Teton County, ID",
  "16083": "Twin Falls County, ID",
  "16085": "Valley County, ID",
  "16087": "Washington County, ID",
  "17001": "Adams County, IL",
  "17003": "Alexander County, IL",
  "17005": "Bond County, IL",
  "17007": "Boone County, IL",
  "17009": "Brown County, IL",
  "17011": "Bureau County, IL",
  "17013": "Calhoun County, IL",
  "17015": "Carroll County, IL",
  "17017": "Cass County, IL",
  "17019": "Champaign County, IL",
  "17021": "Christian County, IL",
  "17023": "Clark County, IL",
  "17025": "Clay County, IL",
  "17027": "Clinton County, IL",
  "17029": "Coles County, IL",
  "17031": "Cook County, IL",
  "17033": "Crawford County, IL",
  "17035": "Cumberland County, IL",
  "17037": "DeKalb County, IL",
  "17039": "De Witt County, IL",
  "17041": "Douglas County, IL",
  "17043": "DuPage County, IL",
  "17045": "Edgar County, IL",
  "17047": "Edwards County, IL",
  "17049": "Effingham County, IL",
  "17051": "Fayette County, IL",
  "17053": "Ford County, IL",
  "17055": "Franklin County, IL",
  "17057": "Fulton County, IL",
  "17059": "Gallatin County, IL",
  "17061": "Greene County, IL",
  "17063": "Grundy County, IL",
  "17065": "Hamilton County, IL",
  "17067": "Hancock County, IL",
  "17069": "Hardin County, IL",
  "17071": "Henderson County, IL",
  "17073": "Henry County, IL",
  "17075": "Iroquois County, IL",
  "17077": "Jackson County, IL",
  "17079": "Jasper County, IL",
  "17081": "Jefferson County, IL",
  "17083": "Jersey County, IL",
  "17085": "Jo Daviess County, IL",
  "17087": "Johnson County, IL",
  "17089": "Kane County, IL",
  "17091": "Kankakee County, IL",
  "17093": "Kendall County, IL",
  "17095": "Knox County, IL",
  "17097": "Lake County, IL",
  "17099": "LaSalle County, IL",
  "17101": "Lawrence County, IL",
  "17103": "Lee County, IL",
  "17105": "Livingston County, IL",
  "17107": "Logan County, IL",
  "17109": "McDonough County, IL",
  "17111": "McHenry County, IL",
  "17113": "McLean County, IL",
  "17115": "Macon County, IL",
  "17117": "Macoupin County, IL",
  "17119": "Madison County, IL",
  "17121": "Marion County, IL",
  "17123": "Marshall County, IL",
  "17125": "Mason County, IL",
  "17127": "Massac County, IL",
  "17129": "Menard County, IL",
  "17131": "Mercer County, IL",
  "17133": "Monroe County, IL",
  "17135": "Montgomery County, IL",
  "17137": "Morgan County, IL",
  "17139": "Moultrie County, IL",
  "17141": "Ogle County, IL",
  "17143": "Peoria County, IL",
  "17145": "Perry County, IL",
  "17147": "Piatt County, IL",
  "17149": "Pike County, IL",
  "17151": "Pope County, IL",
  "17153": "Pulaski County, IL",
  "17155": "Putnam County, IL",
  "17157": "Randolph County, IL",
  "17159": "Richland County, IL",
  "17161": "Rock Island County, IL",
  "17163": "St. Clair County, IL",
  "17165": "Saline County, IL",
  "17167": "Sangamon County, IL",
  "17169": "Schuyler County, IL",
  "17171": "Scott County, IL",
  "17173": "Shelby County, IL",
  "17175": "Stark County, IL",
  "17177": "Stephenson County, IL",
  "17179": "Tazewell County, IL",
  "17181": "Union County, IL",
  "17183": "Vermilion County, IL",
  "17185": "Wabash County, IL",
  "17187": "Warren County, IL",
  "17189": "Washington County, IL",
  "17191": "Wayne County, IL",
  "17193": "White County, IL",
  "17195": "Whiteside County, IL",
  "17197": "Will County, IL",
  "17199": "Williamson County, IL",
  "17201": "Winnebago County, IL",
  "17203": "Woodford County, IL",
  "18001": "Adams County, IN",
  "18003": "Allen County, IN",
  "18005": "Bartholomew County, IN",
  "18007": "Benton County, IN",
  "18009": "Blackford County, IN",
  "18011": "Boone County, IN",
  "18013": "Brown County, IN",
  "18015": "Carroll County, IN",
  "18017": "Cass County, IN",
  "18019": "Clark County, IN",
  "18021": "Clay County, IN",
  "18023": "Clinton County, IN",
  "18025": "Crawford County, IN",
  "18027": "Daviess County, IN",
  "18029": "Dearborn County, IN",
  "18031": "Decatur County, IN",
  "18033": "DeKalb County, IN",
  "18035": "Delaware County, IN",
  "18037": "Dubois County, IN",
  "18039": "Elkhart County, IN",
  "18041": "Fayette County, IN",
  "18043": "Floyd County, IN",
  "18045": "Fountain County, IN",
  "18047": "Franklin County, IN",
  "18049": "Fulton County, IN",
  "18051": "Gibson County, IN",
  "18053": "Grant County, IN",
  "18055": "Greene County, IN",
  "18057": "Hamilton County, IN",
  "18059": "Hancock County, IN",
  "18061": "Harrison County, IN",
  "18063": "Hendricks County, IN",
  "18065": "Henry County, IN",
  "18067": "Howard County, IN",
  "18069": "Huntington County, IN",
  "18071": "Jackson County, IN",
  "18073": "Jasper County, IN",
  "18075": "Jay County, IN",
  "18077": "Jefferson County, IN",
  "18079": "Jennings County, IN",
  "18081": "Johnson County, IN",
  "18083": "Knox County, IN",
  "18085": "Kosciusko County, IN",
  "18087": "LaGrange County, IN",
  "18089": "Lake County, IN",
  "18091": "LaPorte County, IN",
  "18093": "Lawrence County, IN",
  "18095": "Madison County, IN",
  "18097": "Marion County, IN",
  "18099": "Marshall County, IN",
  "18101": "Martin County, IN",
  "18103": "Miami County, IN",
  "18105": "Monroe County, IN",
  "18107": "Montgomery County, IN",
  "18109": "Morgan County, IN",
  "18111": "Newton County, IN",
  "18113": "Noble County, IN",
  "18115": "Ohio County, IN",
  "18117": "Orange County, IN",
  "18119": "Owen County, IN",
  "18121": "Parke County, IN",
  "18123": "Perry County, IN",
  "18125": "Pike County, IN",
  "18127": "Porter County, IN",
  "18129": "Posey County, IN",
  "18131": "Pulaski County, IN",
  "18133": "Putnam County, IN",
  "18135": "Randolph County, IN",
  "18137": "Ripley County, IN",
  "18139": "Rush County, IN",
  "18141": "St. Joseph County, IN",
  "18143": "Scott County, IN",
  "18145": "Shelby County, IN",
  "18147": "Spencer County, IN",
  "18149": "Starke County, IN",
  "18151": "Steuben County, IN",
  "18153": "Sullivan County, IN",
  "18155": "Switzerland County, IN",
  "18157": "Tippecanoe County, IN",
  "18159": "Tipton County, IN",
  "18161": "Union County, IN",
  "18163": "Vanderburgh County, IN",
  "18165": "Vermillion County, IN",
  "18167": "Vigo County, IN",
  "18169": "Wabash County, IN",
  "18171": "Warren County, IN",
  "18173": "Warrick County, IN",
  "18175": "Washington County, IN",
  "18177": "Wayne County, IN",
  "18179": "Wells County, IN",
  "18181": "White County, IN",
  "18183": "Whitley County, IN",
  "19001": "Adair County, IA",
  "19003": "Adams County, IA",
  "19005": "Allamakee County, IA",
  "19007": "Appanoose County, IA",
  "19009": "Audubon County, IA",
  "19011": "Benton County, IA",
  "19013": "Black Hawk County, IA",
  "19015": "Boone County, IA",
  "19017": "Bremer County, IA",
  "19019": "Buchanan County, IA",
  "19021": "Buena Vista County, IA",
  "19023": "Butler County, IA",
  "19025": "Calhoun County, IA",
  "19027": "Carroll County, IA",
  "19029": "Cass County, IA",
  "19031": "Cedar County, IA",
  "19033": "Cerro Gordo County, IA",
  "19035": "Cherokee County, IA",
  "19037": "Chickasaw County, IA",
  "19039": "Clarke County, IA",
  "19041": "Clay County, IA",
  "19043": "Clayton County, IA",
  "19045": "Clinton County, IA",
  "19047": "Crawford County, IA",
  "19049": "Dallas County, IA",
  "19051": "Davis County, IA",
  "19053": "Decatur County, IA",
  "19055": "Delaware County, IA",
  "19057": "Des Moines County, IA",
  "19059": "Dickinson County, IA",
  "19061": "Dubuque County, IA",
  "19063": "Emmet County, IA",
  "19065": "Fayette County, IA",
  "19067": "Floyd County, IA",
  "19069": "Franklin County, IA",
  "19071": "Fremont County, IA",
  "19073": "Greene County, IA",
  "19075": "Grundy County, IA",
  "19077": "Guthrie County, IA",
  "19079": "Hamilton County, IA",
  "19081": "Hancock County, IA",
  "19083": "Hardin County, IA",
  "19085": "Harrison County, IA",
  "19087": "Henry County, IA",
  "19089": "Howard County, IA",
  "19091": "Humboldt County, IA",
  "19093": "Ida County, IA",
  "19095": "Iowa County, IA",
  "19097": "Jackson County, IA",
  "19099": "Jasper County, IA",
  "19101": "Jefferson County, IA",
  "19103": "Johnson County, IA",
  "19105": "Jones County, IA",
  "19107": "Keokuk County, IA",
  "19109": "Kossuth County, IA",
  "19111": "Lee County, IA",
  "19113": "Linn County, IA",
  "19115": "Louisa County, IA",
  "19117": "Lucas County, IA",
  "19119": "Lyon County, IA",
  "19121": "Madison County, IA",
  "19123": "Mahaska County, IA",
  "19125": "Marion County, IA",
  "19127": "Marshall County, IA",
  "19129": "Mills County, IA",
  "19131": "Mitchell County, IA",
  "19133": "Monona County, IA",
  "19135": "Monroe County, IA",
  "19137": "Montgomery County, IA",
  "19139": "Muscatine County, IA",
  "19141": "O'Brien County, IA",
  "19143": "Osceola County, IA",
  "19145": "Page County, IA",
  "19147": "Palo Alto County, IA",
  "19149": "Plymouth County, IA",
  "19151": "Pocahontas County, IA",
  "19153": "Polk County, IA",
  "19155": "Pottawattamie County, IA",
  "19157": "Poweshiek County, IA",
  "19159": "Ringgold County, IA",
  "19161": "Sac County, IA",
  "19163": "Scott County, IA",
  "19165": "Shelby County, IA",
  "19167": "Sioux County, IA",
  "19169": "Story County, IA",
  "19171": "Tama County, IA",
  "19173": "Taylor County, IA",
  "19175": "Union County, IA",
  "19177": "Van Buren County, IA",
  "19179": "Wapello County, IA",
  "19181": "Warren County, IA",
  "19183": "Washington County, IA",
  "19185": "Wayne County, IA",
  "19187": "Webster County, IA",
  "19189": "Winnebago County, IA",
  "19191": "Winneshiek County, IA",
  "19193": "Woodbury County, IA",
  "19195": "Worth County, IA",
  "19197": "Wright County, IA",
  "20001": "Allen County, KS",
  "20003": "Anderson County, KS",
  "20005": "Atchison County, KS",
  "20007": "Barber County, KS",
  "20009": "Barton County, KS",
  "20011": "Bourbon County, KS",
  "20013": "Brown County, KS",
  "20015": "Butler County, KS",
  "20017": "Chase County, KS",
  "20019": "Chautauqua County, KS",
  "20021": "Cherokee County, KS",
  "20023": "Cheyenne County, KS",
  "20025": "Clark County, KS",
  "20027": "Clay County, KS",
  "20029": "Cloud County, KS",
  "20031": "Coffey County, KS",
  "20033": "Comanche County, KS",
  "20035": "Cowley County, KS",
  "20037": "Crawford County, KS",
  "20039": "Decatur County, KS",
  "20041": "Dickinson County, KS",
  "20043": "Doniphan County, KS",
  "20045": "Douglas County, KS",
  "20047": "Edwards County, KS",
  "20049": "Elk County, KS",
  "20051": "Ellis County, KS",
  "20053": "Ellsworth County, KS",
  "20055": "Finney County, KS",
  "20057": "Ford County, KS",
  "20059": "Franklin County, KS",
  "20061": "Geary County, KS",
  "20063": "Gove County, KS",
  "20065": "Graham County, KS",
  "20067": "Grant County, KS",
  "20069": "Gray County, KS",
  "20071": "Greeley County, KS",
  "20073": "Greenwood County, KS",
  "20075": "Hamilton County, KS",
  "20077": "Harper County, KS",
  "20079": "Harvey County, KS",
  "20081": "Haskell County, KS",
  "20083": "Hodgeman County, KS",
  "20085": "Jackson County, KS",
  "20087": "Jefferson County, KS",
  "20089": "Jewell County, KS",
  "20091": "Johnson County, KS",
  "20093": "Kearny County, KS",
  "20095": "Kingman County, KS",
  "20097": "Kiowa County, KS",
  "20099": "Labette County, KS",
  "20101": "Lane County, KS",
  "20103": "Leavenworth County, KS",
  "20105": "Lincoln County, KS",
  "20107": "Linn County, KS",
  "20109": "Logan County, KS",
  "20111": "Lyon County, KS",
  "20113": "McPherson County, KS",
  "20115": "Marion County, KS",
  "20117": "Marshall County, KS",
  "20119": "Meade County, KS",
  "20121": "Miami County, KS",
  "20123": "Mitchell County, KS",
  "20125": "Montgomery County, KS",
  "20127": "Morris County, KS",
  "20129": "Morton County, KS",
  "20131": "Nemaha County, KS",
  "20133": "Neosho County, KS",
  "20135": "Ness County, KS",
  "20137": "Norton County, KS",
  "20139": "Osage County, KS",
  "20141": "Osborne County, KS",
  "20143": "Ottawa County, KS",
  "20145": "Pawnee County, KS",
  "20147": "Phillips County, KS",
  "20149": "Pottawatomie County, KS",
  "20151": "Pratt County, KS",
  "20153": "Rawlins County, KS",
  "20155": "Reno County, KS",
  "20157": "Republic County, KS",
  "20159": "Rice County, KS",
  "20161": "Riley County, KS",
  "20163": "Rooks County, KS",
  "20165": "Rush County, KS",
  "20167": "Russell County, KS",
  "20169": "Saline County, KS",
  "20171": "Scott County, KS",
  "20173": "Sedgwick County, KS",
  "20175": "Seward County, KS",
  "20177": "Shawnee County, KS",
  "20179": "Sheridan County, KS",
  "20181": "Sherman County, KS",
  "20183": "Smith County, KS",
  "20185": "Stafford County, KS",
  "20187": "Stanton County, KS",
  "20189": "Stevens County, KS",
  "20191": "Sumner County, KS",
  "20193": "Thomas County, KS",
  "20195": "Trego County, KS",
  "20197": "Wabaunsee County, KS",
  "20199": "Wallace County, KS",
  "20201": "Washington County, KS",
  "20203": "Wichita County, KS",
  "20205": "Wilson County, KS",
  "20207": "Woodson County, KS",
  "20209": "Wyandotte County, KS",
  "21001": "Adair County, KY",
  "21003": "Allen County, KY",
  "21005": "Anderson County, KY",
  "21007": "Ballard County, KY",
  "21009": "Barren County, KY",
  "21011": "Bath County, KY",
  "21013": "Bell County, KY",
  "21015": "Boone County, KY",
  "21017": "Bourbon County, KY",
  "21019": "Boyd County, KY",
  "21021": "Boyle County, KY",
  "21023": "Bracken County, KY",
  "21025": "Breathitt County, KY",
  "21027": "Breckinridge County, KY",
  "21029": "Bullitt County, KY",
  "21031": "Butler County, KY",
  "21033": "Caldwell County, KY",
  "21035": "Calloway County, KY",
  "21037": "Campbell County, KY",
  "21039": "Carlisle County, KY",
  "21041": "Carroll County, KY",
  "21043": "Carter County, KY",
  "21045": "Casey County, KY",
  "21047": "Christian County, KY",
  "21049": "Clark County, KY",
  "21051": "Clay County, KY",
  "21053": "Clinton County, KY",
  "21055": "Crittenden County, KY",
  "21057": "Cumberland County, KY",
  "21059": "Daviess County, KY",
  "21061": "Edmonson County, KY",
  "21063": "Elliott County, KY",
  "21065": "Estill County, KY",
  "21067": "Fayette County, KY",
  "21069": "Fleming County, KY",
  "21071": "Floyd County, KY",
  "21073": "Franklin County, KY",
  "21075": "Fulton County, KY",
  "21077": "Gallatin County, KY",
  "21079": "Garrard County, KY",
  "21081": "Grant County, KY",
  "21083": "Graves County, KY",
  "21085": "Grayson County, KY",
  "21087": "Green County, KY",
  "21089": "Greenup County, KY",
  "21091": "Hancock County, KY",
  "21093": "Hardin County, KY",
  "21095": "Harlan County, KY",
  "21097": "Harrison County, KY",
  "21099": "Hart County, KY",
  "21101": "Henderson County, KY",
  "21103": "Henry County, KY",
  "21105": "Hickman County, KY",
  "21107": "Hopkins County, KY",
  "21109": "Jackson County, KY",
  "21111": "Jefferson County, KY",
  "21113": "Jessamine County, KY",
  "21115": "Johnson County, KY",
  "21117": "Kenton County, KY",
  "21119": "Knott County, KY",
  "21121": "Knox County, KY",
  "21123": "Larue County, KY",
  "21125": "Laurel County, KY",
  "21127": "Lawrence County, KY",
  "21129": "Lee County, KY",
  "21131": "Leslie County, KY",
  "21133": "Letcher County, KY",
  "21135": "Lewis County, KY",
  "21137": "Lincoln County, KY",
  "21139": "Livingston County, KY",
  "21141": "Logan County, KY",
  "21143": "Lyon County, KY",
  "21145": "McCracken County, KY",
  "21147": "McCreary County, KY",
  "21149": "McLean County, KY",
  "21151": "Madison County, KY",
  "21153": "Magoffin County, KY",
  "21155": "Marion County, KY",
  "21157": "Marshall County, KY",
  "21159": "Martin County, KY",
  "21161": "Mason County, KY",
  "21163": "Meade County, KY",
  "21165": "Menifee County, KY",
  "21167": "Mercer County, KY",
  "21169": "Metcalfe County, KY",
  "21171": "Monroe County, KY",
  "21173": "Montgomery County, KY",
  "21175": "Morgan County, KY",
  "21177": "Muhlenberg County, KY",
  "21179": "Nelson County, KY",
  "21181": "Nicholas County, KY",
  "21183": "Ohio County, KY",
  "21185": "Oldham County, KY",
  "21187": "Owen County, KY",
  "21189": "Owsley County, KY",
  "21191": "Pendleton County, KY",
  "21193": "Perry County, KY",
  "21195": "Pike County, KY",
  "21197": "Powell County, KY",
  "21199": "Pulaski County, KY",
  "21201": "Robertson County, KY",
  "21203": "Rockcastle County, KY",
  "21205": "Rowan County, KY",
  "21207": "Russell County, KY",
  "21209": "Scott County, KY",
  "21211": "Shelby County, KY",
  "21213": "Simpson County, KY",
  "21215": "Spencer County, KY",
  "21217": "Taylor County, KY",
  "21219": "Todd County, KY",
  "21221": "Trigg County, KY",
  "21223": "Trimble County, KY",
  "21225": "Union County, KY",
  "21227": "Warren County, KY",
  "21229": "Washington County, KY",
  "21231": "Wayne County, KY",
  "21233": "Webster County, KY",
  "21235": "Whitley County, KY",
  "21237": "Wolfe County, KY",
  "21239": "Woodford County, KY",
  "22001": "Acadia Parish, LA",
  "22003": "Allen Parish, LA",
  "22005": "Ascension Parish, LA",
  "22007": "Assumption Parish, LA",
  "22009": "Avoyelles Parish, LA",
  "22011": "Beauregard Parish, LA",
  "22013": "Bienville Parish, LA",
  "22015": "Bossier Parish, LA",
  "22017": "Caddo Parish, LA",
  "22019": "Calcasieu Parish, LA",
  "22021": "Caldwell Parish, LA",
  "22023": "Cameron Parish, LA",
  "22025": "Catahoula Parish, LA",
  "22027": "Claiborne Parish, LA",
  "22029": "Concordia Parish, LA",
  "22031": "De Soto Parish, LA",
  "22033": "East Baton Rouge Parish, LA",
  "22035": "East Carroll Parish, LA",
  "22037": "East Feliciana Parish, LA",
  "22039": "Evangeline Parish, LA",
  "22041": "Franklin Parish, LA",
  "22043": "Grant Parish, LA",
  "22045": "Iberia Parish, LA",
  "22047": "Iberville Parish, LA",
  "22049": "Jackson Parish, LA",
  "22051": "Jefferson Parish, LA",
  "22053": "Jefferson Davis Parish, LA",
  "22055": "Lafayette Parish, LA",
  "22057": "Lafourche Parish, LA",
  "22059": "LaSalle Parish, LA",
  "22061": "Lincoln Parish, LA",
  "22063": "Livingston Parish, LA",
  "22065": "Madison Parish, LA",
  "22067": "Morehouse Parish, LA",
  "22069": "Natchitoches Parish, LA",
  "22071": "Orleans Parish, LA",
  "22073": "Ouachita Parish, LA",
  "22075": "Plaquemines Parish, LA",
  "22077": "Pointe Coupee Parish, LA",
  "22079": "Rapides Parish, LA",
  "22081": "Red River Parish, LA",
  "22083": "Richland Parish, LA",
  "22085": "Sabine Parish, LA",
  "22087": "St. Bernard Parish, LA",
  "22089": "St. Charles Parish, LA",
  "22091": "St. Helena Parish, LA",
  "22093": "St. James Parish, LA",
  "22095": "St. John the Baptist Parish, LA",
  "22097": "St. Landry Parish, LA",
  "22099": "St. Martin Parish, LA",
  "22101": "St. Mary Parish, LA",
  "22103": "St. Tammany Parish, LA",
  "22105": "Tangipahoa Parish, LA",
  "22107": "Tensas Parish, LA",
  "22109": "Terrebonne Parish, LA",
  "22111": "Union Parish, LA",
  "22113": "Vermilion Parish, LA",
  "22115": "Vernon Parish, LA",
  "22117": "Washington Parish, LA",
  "22119": "Webster Parish, LA",
  "22121": "West Baton Rouge Parish, LA",
  "22123": "West Carroll Parish, LA",
  "22125": "West Feliciana Parish, LA",
  "22127": "Winn Parish, LA",
  "23001": "Androscoggin County, ME",
  "23003": "Aroostook County, ME",
  "23005": "Cumberland County, ME",
  "23007": "Franklin County, ME",
  "23009": "Hancock County, ME",
  "23011": "Kennebec County, ME",
  "23013": "Knox County, ME",
  "23015": "Lincoln County, ME",
  "23017": "Oxford County, ME",
  "23019": "Penobscot County, ME",
  "23021": "Piscataquis County, ME",
  "23023": "Sagadahoc County, ME",
  "23025": "Somerset County, ME",
  "23027": "Waldo County, ME",
  "23029": "Washington County, ME",
  "23031": "York County, ME",
  "24001": "Allegany County, MD",
  "24003": "Anne Arundel County, MD",
  "24005": "Baltimore County, MD",
  "24009": "Calvert County, MD",
  "24011": "Caroline County, MD",
  "24013": "Carroll County, MD",
  "24015": "Cecil County, MD",
  "24017": "Charles County, MD",
  "24019": "Dorchester County, MD",
  "24021": "Frederick County, MD",
  "24023": "Garrett County, MD",
  "24025": "Harford County, MD",
  "24027": "Howard County, MD",
  "24029": "Kent County, MD",
  "24031": "Montgomery County, MD",
  "24033": "Prince George's County, MD",
  "24035": "Queen Anne's County, MD",
  "24037": "St. Mary's County, MD",
  "24039": "Somerset County, MD",
  "24041": "Talbot County, MD",
  "24043": "Washington County, MD",
  "24045": "Wicomico County, MD",
  "24047": "Worcester County, MD",
  "24510": "Baltimore city, MD",
  "25001": "Barnstable County, MA",
  "25003": "Berkshire County, MA",
  "25005": "Bristol County, MA",
  "25007": "Dukes County, MA",
  "25009": "Essex County, MA",
  "25011": "Franklin County, MA",
  "25013": "Hampden County, MA",
  "25015": "Hampshire County, MA",
  "25017": "Middlesex County, MA",
  "25019": "Nantucket County, MA",
  "25021": "Norfolk County, MA",
  "25023": "Plymouth County, MA",
  "25025": "Suffolk County, MA",
  "25027": "Worcester County, MA",
  "26001": "Alcona County, MI",
  "26003": "Alger County, MI",
  "26005": "Allegan County, MI",
  "26007": "Alpena County, MI",
  "26009": "Antrim County, MI",
  "26011": "Arenac County, MI",
  "26013": "Baraga County, MI",
  "26015": "Barry County, MI",
  "26017": "Bay County, MI",
  "26019": "Benzie County, MI",
  "26021": "Berrien County, MI",
  "26023": "Branch County, MI",
  "26025": "Calhoun County, MI",
  "26027": "Cass County, MI",
  "26029": "Charlevoix County, MI",
  "26031": "Cheboygan County, MI",
  "26033": "Chippewa County, MI",
  "26035": "Clare County, MI",
  "26037": "Clinton County, MI",
  "26039": "Crawford County, MI",
  "26041": "Delta County, MI",
  "26043": "Dickinson County, MI",
  "26045": "Eaton County, MI",
  "26047": "Emmet County, MI",
  "26049": "Genesee County, MI",
  "26051": "Gladwin County, MI",
  "26053": "Gogebic County, MI",
  "26055": "Grand Traverse County, MI",
  "26057": "Gratiot County, MI",
  "26059": "Hillsdale County, MI",
  "26061": "Houghton County, MI",
  "26063": "Huron County, MI",
  "26065": "Ingham County, MI",
  "26067": "Ionia County, MI",
  "26069": "Iosco County, MI",
  "26071": "Iron County, MI",
  "26073": "Isabella County, MI",
  "26075": "Jackson County, MI",
  "26077": "Kalamazoo County, MI",
  "26079": "Kalkaska County, MI",
  "26081": "Kent County, MI",
  "26083": "Keweenaw County, MI",
  "26085": "Lake County, MI",
  "26087": "Lapeer County, MI",
  "26089": "Leelanau County, MI",
  "26091": "Lenawee County, MI",
  "26093": "Livingston County, MI",
  "26095": "Luce County, MI",
  "26097": "Mackinac County, MI",
  "26099": "Macomb County, MI",
  "26101": "Manistee County, MI",
  "26103": "Marquette County, MI",
  "26105": "Mason County, MI",
  "26107": "Mecosta County, MI",
  "26109": "Menominee County, MI",
  "26111": "Midland County, MI",
  "26113": "Missaukee County, MI",
  "26115": "Monroe County, MI",
  "26117": "Montcalm County, MI",
  "26119": "Montmorency County, MI",
  "26121": "Muskegon County, MI",
  "26123": "Newaygo County, MI",
  "26125": "Oakland County, MI",
  "26127": "Oceana County, MI",
  "26129": "Ogemaw County, MI",
  "26131": "Ontonagon County, MI",
  "26133": "Osceola County, MI",
  "26135": "Oscoda County, MI",
  "26137": "Otsego County, MI",
  "26139": "Ottawa County, MI",
  "26141": "Presque Isle County, MI",
  "26143": "Roscommon County, MI",
  "26145": "Saginaw County, MI",
  "26147": "St. Clair County, MI",
  "26149": "St. Joseph County, MI",
  "26151": "Sanilac County, MI",
  "26153": "Schoolcraft County, MI",
  "26155": "Shiawassee County, MI",
  "26157": "Tuscola County, MI",
  "26159": "Van Buren County, MI",
  "26161": "Washtenaw County, MI",
  "26163": "Wayne County, MI",
  "26165": "Wexford County, MI",
  "27001": "Aitkin County, MN",
  "27003": "Anoka County, MN",
  "27005": "Becker County, MN",
  "27007": "Beltrami County, MN",
  "27009": "Benton County, MN",
  "27011": "Big Stone County, MN",
  "27013": "Blue Earth County, MN",
  "27015": "Brown County, MN",
  "27017": "Carlton County, MN",
  "27019": "Carver County, MN",
  "27021": "Cass County, MN",
  "27023": "Chippewa County, MN",
  "27025": "Chisago County, MN",
  "27027": "Clay County, MN",
  "27029": "Clearwater County, MN",
  "27031": "Cook County, MN",
  "27033": "Cottonwood County, MN",
  "27035": "Crow Wing County, MN",
  "27037": "Dakota County, MN",
  "27039": "Dodge County, MN",
  "27041": "Douglas County, MN",
  "27043": "Faribault County, MN",
  "27045": "Fillmore County, MN",
  "27047": "Freeborn County, MN",
  "27049": "Goodhue County, MN",
  "27051": "Grant County, MN",
  "27053": "Hennepin County, MN",
  "27055": "Houston County, MN",
  "27057": "Hubbard County, MN",
  "27059": "Isanti County, MN",
  "27061": "Itasca County, MN",
  "27063": "Jackson County, MN",
  "27065": "Kanabec County, MN",
  "27067": "Kandiyohi County, MN",
  "27069": "Kittson County, MN",
  "27071": "Koochiching County, MN",
  "27073": "Lac qui Parle County, MN",
  "27075": "Lake County, MN",
  "27077": "Lake of the Woods County, MN",
  "27079": "Le Sueur County, MN",
  "27081": "Lincoln County, MN",
  "27083": "Lyon County, MN",
  "27085": "McLeod County, MN",
  "27087": "Mahnomen County, MN",
  "27089": "Marshall County, MN",
  "27091": "Martin County, MN",
  "27093": "Meeker County, MN",
  "27095": "Mille Lacs County, MN",
  "27097": "Morrison County, MN",
  "27099": "Mower County, MN",
  "27101": "Murray County, MN",
  "27103": "Nicollet County, MN",
  "27105": "Nobles County, MN",
  "27107": "Norman County, MN",
  "27109": "Olmsted County, MN",
  "27111": "Otter Tail County, MN",
  "27113": "Pennington County, MN",
  "27115": "Pine County, MN",
  "27117": "Pipestone County, MN",
  "27119": "Polk County, MN",
  "27121": "Pope County, MN",
  "27123": "Ramsey County, MN",
  "27125": "Red Lake County, MN",
  "27127": "Redwood County, MN",
  "27129": "Renville County, MN",
  "27131": "Rice County, MN",
  "27133": "Rock County, MN",
  "27135": "Roseau County, MN",
  "27137": "St. Louis County, MN",
  "27139": "Scott County, MN",
  "27141": "Sherburne County, MN",
  "27143": "Sibley County, MN",
  "27145": "Stearns County, MN",
  "27147": "Steele County, MN",
  "27149": "Stevens County, MN",
  "27151": "Swift County, MN",
  "27153": "Todd County, MN",
  "27155": "Traverse County, MN",
  "27157": "Wabasha County, MN",
  "27159": "Wadena County, MN",
  "27161": "Waseca County, MN",
  "27163": "Washington County, MN",
  "27165": "Watonwan County, MN",
  "27167": "Wilkin County, MN",
  "27169": "Winona County, MN",
  "27171": "Wright County, MN",
  "27173": "Yellow Medicine County, MN",
  "28001": "Adams County, MS",
  "28003": "Alcorn County, MS",
  "28005": "Amite County, MS",
  "28007": "Attala County, MS",
  "28009": "Benton County, MS",
  "28011": "Bolivar County, MS",
  "28013": "Calhoun County, MS",
  "28015": "Carroll County, MS",
  "28017": "Chickasaw County, MS",
  "28019": "Choctaw County, MS",
  "28021": "Claiborne County, MS",
  "28023": "Clarke County, MS",
  "28025": "Clay County, MS",
  "28027": "Coahoma County, MS",
  "28029": "Copiah County, MS",
  "28031": "Covington County, MS",
  "28033": "DeSoto County, MS",
  "28035": "Forrest County, MS",
  "28037": "Franklin County, MS",
  "28039": "George County, MS",
  "28041": "Greene County, MS",
  "28043": "Grenada County, MS",
  "28045": "Hancock County, MS",
  "28047": "Harrison County, MS",
  "28049": "Hinds County, MS",
  "28051": "Holmes County, MS",
  "28053": "Humphreys County, MS",
  "28055": "Issaquena County, MS",
  "28057": "Itawamba County, MS",
  "28059": "Jackson County, MS",
  "28061": "Jasper County, MS",
  "28063": "Jefferson County, MS",
  "28065": "Jefferson Davis County, MS",
  "28067": "Jones County, MS",
  "28069": "Kemper County, MS",
  "28071": "Lafayette County, MS",
  "28073": "Lamar County, MS",
  "28075": "Lauderdale County, MS",
  "28077": "Lawrence County, MS",
  "28079": "Leake County, MS",
  "28081": "Lee County, MS",
  "28083": "Leflore County, MS",
  "28085": "Lincoln County, MS",
  "28087": "Lowndes County, MS",
  "28089": "Madison County, MS",
  "28091": "Marion County, MS",
  "28093": "Marshall County, MS",
  "28095": "Monroe County, MS",
  "28097": "Montgomery County, MS",
  "28099": "Neshoba County, MS",
  "28101": "Newton County, MS",
  "28103": "Noxubee County, MS",
  "28105": "Oktibbeha County, MS",
  "28107": "Panola County, MS",
  "28109": "Pearl River County, MS",
  "28111": "Perry County, MS",
  "28113": "Pike County, MS",
  "28115": "Pontotoc County, MS",
  "28117": "Prentiss County, MS",
  "28119": "Quitman County, MS",
  "28121": "Rankin County, MS",
  "28123": "Scott County, MS",
  "28125": "Sharkey County, MS",
  "28127": "Simpson County, MS",
  "28129": "Smith County, MS",
  "28131": "Stone County, MS",
  "28133": "Sunflower County, MS",
  "28135": "Tallahatchie County, MS",
  "28137": "Tate County, MS",
  "28139": "Tippah County, MS",
  "28141": "Tishomingo County, MS",
  "28143": "Tunica County, MS",
  "28145": "Union County, MS",
  "28147": "Walthall County, MS",
  "28149": "Warren County, MS",
  "28151": "Washington County, MS",
  "28153": "Wayne County, MS",
  "28155": "Webster County, MS",
  "28157": "Wilkinson County, MS",
  "28159": "Winston County, MS",
  "28161": "Yalobusha County, MS",
  "28163": "Yazoo County, MS",
  "29001": "Adair County, MO",
  "29003": "Andrew County, MO",
  "29005": "Atchison County, MO",
  "29007": "Audrain County, MO",
  "29009": "Barry County, MO",
  "29011": "Barton County, MO",
  "29013": "Bates County, MO",
  "29015": "Benton County, MO",
  "29017": "Bollinger County, MO",
  "29019": "Boone County, MO",
  "29021": "Buchanan County, MO",
  "29023": "Butler County, MO",
  "29025": "Caldwell County, MO",
  "29027": "Callaway County, MO",
  "29029": "Camden County, MO",
  "29031": "Cape Girardeau County, MO",
  "29033": "Carroll County, MO",
  "29035": "Carter County, MO",
  "29037": "Cass County, MO",
  "29039": "Cedar County, MO",
  "29041": "Chariton County, MO",
  "29043": "Christian County, MO",
  "29045": "Clark County, MO",
  "29047": "Clay County, MO",
  "29049": "Clinton County, MO",
  "29051": "Cole County, MO",
  "29053": "Cooper County, MO",
  "29055": "Crawford County, MO",
  "29057": "Dade County, MO",
  "29059": "Dallas County, MO",
  "29061": "Daviess County, MO",
  "29063": "DeKalb County, MO",
  "29065": "Dent County, MO",
  "29067": "Douglas County, MO",
  "29069": "Dunklin County, MO",
  "29071": "Franklin County, MO",
  "29073": "Gasconade County, MO",
  "29075": "Gentry County, MO",
  "29077": "Greene County, MO",
  "29079": "Grundy County, MO",
  "29081": "Harrison County, MO",
  "29083": "Henry County, MO",
  "29085": "Hickory County, MO",
  "29087": "Holt County, MO",
  "29089": "Howard County, MO",
  "29091": "Howell County, MO",
  "29093": "Iron County, MO",
  "29095": "Jackson County, MO",
  "29097": "Jasper County, MO",
  "29099": "Jefferson County, MO",
  "29101": "Johnson County, MO",
  "29103": "Knox County, MO",
  "29105": "Laclede County, MO",
  "29107": "Lafayette County, MO",
  "29109": "Lawrence County, MO",
  "29111": "Lewis County, MO",
  "29113": "Lincoln County, MO",
  "29115": "Linn County, MO",
  "29117": "Livingston County, MO",
  "29119": "McDonald County, MO",
  "29121": "Macon County, MO",
  "29123": "Madison County, MO",
  "29125": "Maries County, MO",
  "29127": "Marion County, MO",
  "29129": "Mercer County, MO",
  "29131": "Miller County, MO",
  "29133": "Mississippi County, MO",
  "29135": "Moniteau County, MO",
  "29137": "Monroe County, MO",
  "29139": "Montgomery County, MO",
  "29141": "Morgan County, MO",
  "29143": "New Madrid County, MO",
  "29145": "Newton County, MO",
  "29147": "Nodaway County, MO",
  "29149": "Oregon County, MO",
  "29151": "Osage County, MO",
  "29153": "Ozark County, MO",
  "29155": "Pemiscot County, MO",
  "29157": "Perry County, MO",
  "29159": "Pettis County, MO",
  "29161": "Phelps County, MO",
  "29163": "Pike County, MO",
  "29165": "Platte County, MO",
  "29167": "Polk County, MO",
  "29169": "Pulaski County, MO",
  "29171": "Putnam County, MO",
  "29173": "Ralls County, MO",
  "29175": "Randolph County, MO",
  "29177": "Ray County, MO",
  "29179": "Reynolds County, MO",
  "29181": "Ripley County, MO",
  "29183": "St. Charles County, MO",
  "29185": "St. Clair County, MO",
  "29186": "Ste. Genevieve County, MO",
  "29187": "St. Francois County, MO",
  "29189": "St. Louis County, MO",
  "29195": "Saline County, MO",
  "29197": "Schuyler County, MO",
  "29199": "Scotland County, MO",
  "29201": "Scott County, MO",
  "29203": "Shannon County, MO",
  "29205": "Shelby County, MO",
  "29207": "Stoddard County, MO",
  "29209": "Stone County, MO",
  "29211": "Sullivan County, MO",
  "29213": "Taney County, MO",
  "29215": "Texas County, MO",
  "29217": "Vernon County, MO",
  "29219": "Warren County, MO",
  "29221": "Washington County, MO",
  "29223": "Wayne County, MO",
  "29225": "Webster County, MO",
  "29227": "Worth County, MO",
  "29229": "Wright County, MO",
  "29510": "St. Louis city, MO",
  "30001": "Beaverhead County, MT",
  "30003": "Big Horn County, MT",
  "30005": "Blaine County, MT",
  "30007": "Broadwater County, MT",
  "30009": "Carbon County, MT",
  "30011": "Carter County, MT",
  "30013": "Cascade County, MT",
  "30015": "Chouteau County, MT",
  "30017": "Custer County, MT",
  "30019": "Daniels County, MT",
  "30021": "Dawson County, MT",
  "30023": "Deer Lodge County, MT",
  "30025": "Fallon County, MT",
  "30027": "Fergus County, MT",
  "30029": "Flathead County, MT",
  "30031": "Gallatin County, MT",
  "30033": "Garfield County, MT",
  "30035": "Glacier County, MT",
  "30037": "Golden Valley County, MT",
  "30039": "Granite County, MT",
  "30041": "Hill County, MT",
  "30043": "Jefferson County, MT",
  "30045": "Judith Basin County, MT",
  "30047": "Lake County, MT",
  "30049": "Lewis and Clark County, MT",
  "30051": "Liberty County, MT",
  "30053": "Lincoln County, MT",
  "30055": "McCone County, MT",
  "30057": "Madison County, MT",
  "30059": "Meagher County, MT",
  "30061": "Mineral County, MT",
  "30063": "Missoula County, MT",
  "30065": "Musselshell County, MT",
  "30067": "Park County, MT",
  "30069": "Petroleum County, MT",
  "30071": "Phillips County, MT",
  "30073": "Pondera County, MT",
  "30075": "Powder River County, MT",
  "30077": "Powell County, MT",
  "30079": "Prairie County, MT",
  "30081": "Ravalli County, MT",
  "30083": "Richland County, MT",
  "30085": "Roosevelt County, MT",
  "30087": "Rosebud County, MT",
  "30089": "Sanders County, MT",
  "30091": "Sheridan County, MT",
  "30093": "Silver Bow County, MT",
  "30095": "Stillwater County, MT",
  "30097": "Sweet Grass County, MT",
  "30099": "Teton County, MT",
  "30101": "Toole County, MT",
  "30103": "Treasure County, MT",
  "30105": "Valley County, MT",
  "30107": "Wheatland County, MT",
  "30109": "Wibaux County, MT",
  "30111": "Yellowstone County, MT",
  "31001": "Adams County, NE",
  "31003": "Antelope County, NE",
  "31005": "Arthur County, NE",
  "31007": "Banner County, NE",
  "31009": "Blaine County, NE",
  "31011": "Boone County, NE",
  "31013": "Box Butte County, NE",
  "31015": "Boyd County, NE",
  "31017": "Brown County, NE",
  "31019": "Buffalo County, NE",
  "31021": "Burt County, NE",
  "31023": "Butler County, NE",
  "31025": "Cass County, NE",
  "31027": "Cedar County, NE",
  "31029": "Chase County, NE",
  "31031": "Cherry County, NE",
  "31033": "Cheyenne County, NE",
  "31035": "Clay County, NE",
  "31037": "Colfax County, NE",
  "31039": "Cuming County, NE",
  "31041": "Custer County, NE",
  "31043": "Dakota County, NE",
  "31045": "Dawes County, NE",
  "31047": "Dawson County, NE",
  "31049": "Deuel County, NE",
  "31051": "Dixon County, NE",
  "31053": "Dodge County, NE",
  "31055": "Douglas County, NE",
  "31057": "Dundy County, NE",
  "31059": "Fillmore County, NE",
  "31061": "Franklin County, NE",
  "31063": "Frontier County, NE",
  "31065": "Furnas County, NE",
  "31067": "Gage County, NE",
  "31069": "Garden County, NE",
  "31071": "Garfield County, NE",
  "31073": "Gosper County, NE",
  "31075": "Grant County, NE",
  "31077": "Greeley County, NE",
  "31079": "Hall County, NE",
  "31081": "Hamilton County, NE",
  "31083": "Harlan County, NE",
  "31085": "Hayes County, NE",
  "31087": "Hitchcock County, NE",
  "31089": "Holt County, NE",
  "31091": "Hooker County, NE",
  "31093": "Howard County, NE",
  "31095": "Jefferson County, NE",
  "31097": "Johnson County, NE",
  "31099": "Kearney County, NE",
  "31101": "Keith County, NE",
  "31103": "Keya Paha County, NE",
  "31105": "Kimball County, NE",
  "31107": "Knox County, NE",
  "31109": "Lancaster County, NE",
  "31111": "Lincoln County, NE",
  "31113": "Logan County, NE",
  "31115": "Loup County, NE",
  "31117": "McPherson County, NE",
  "31119": "Madison County, NE",
  "31121": "Merrick County, NE",
  "31123": "Morrill County, NE",
  "31125": "Nance County, NE",
  "31127": "Nemaha County, NE",
  "31129": "Nuckolls County, NE",
  "31131": "Otoe County, NE",
  "31133": "Pawnee County, NE",
  "31135": "Perkins County, NE",
  "31137": "Phelps County, NE",
  "31139": "Pierce County, NE",
  "31141": "Platte County, NE",
  "31143": "Polk County, NE",
  "31145": "Red Willow County, NE",
  "31147": "Richardson County, NE",
  "31149": "Rock County, NE",
  "31151": "Saline County, NE",
  "31153": "Sarpy County, NE",
  "31155": "Saunders County, NE",
  "31157": "Scotts Bluff County, NE",
  "31159": "Seward County, NE",
  "31161": "Sheridan County, NE",
  "31163": "Sherman County, NE",
  "31165": "Sioux County, NE",
  "31167": "Stanton County, NE",
  "31169": "Thayer County, NE",
  "31171": "Thomas County, NE",
  "31173": "Thurston County, NE",
  "31175": "Valley County, NE",
  "31177": "Washington County, NE",
  "31179": "Wayne County, NE",
  "31181": "Webster County, NE",
  "31183": "Wheeler County, NE",
  "31185": "York County, NE",
  "32001": "Churchill County, NV",
  "32003": "Clark County, NV",
  "32005": "Douglas County, NV",
  "32007": "Elko County, NV",
  "32009": "Esmeralda County, NV",
  "32011": "Eureka County, NV",
  "32013": "Humboldt County, NV",
  "32015": "Lander County, NV",
  "32017": "Lincoln County, NV",
  "32019": "Lyon County, NV",
  "32021": "Mineral County, NV",
  "32023": "Nye County, NV",
  "32027": "Pershing County, NV",
  "32029": "Storey County, NV",
  "32031": "Washoe County, NV",
  "32033": "White Pine County, NV",
  "32510": "Carson City, NV",
  "33001": "Belknap County, NH",
  "33003": "Carroll County, NH",
  "33005": "Cheshire County, NH",
  "33007": "Coos County, NH",
  "33009": "Grafton County, NH",
  "33011": "Hillsborough County, NH",
  "33013": "Merrimack County, NH",
  "33015": "Rockingham County, NH",
  "33017": "Strafford County, NH",
  "33019": "Sullivan County, NH",
  "34001": "Atlantic County, NJ",
  "34003": "Bergen County, NJ",
  "34005": "Burlington County, NJ",
  "34007": "Camden County, NJ",
  "34009": "Cape May County, NJ",
  "34011": "Cumberland County, NJ",
  "34013": "Essex County, NJ",
  "34015": "Gloucester County, NJ",
  "34017": "Hudson County, NJ",
  "34019": "Hunterdon County, NJ",
  "34021": "Mercer County, NJ",
  "34023": "Middlesex County, NJ",
  "34025": "Monmouth County, NJ",
  "34027": "Morris County, NJ",
  "34029": "Ocean County, NJ",
  "34031": "Passaic County, NJ",
  "34033": "Salem County, NJ",
  "34035": "Somerset County, NJ",
  "34037": "Sussex County, NJ",
  "34039": "Union County, NJ",
  "34041": "Warren County, NJ",
  "35001": "Bernalillo County, NM",
  "35003": "Catron County, NM",
  "35005": "Chaves County, NM",
  "35006": "Cibola County, NM",
  "35007": "Colfax County, NM",
  "35009": "Curry County, NM",
  "35011": "De Baca County, NM",
  "35013": "Doña Ana County, NM",
  "35015": "Eddy County, NM",
  "35017": "Grant County, NM",
  "35019": "Guadalupe County, NM",
  "35021": "Harding County, NM",
  "35023": "Hidalgo County, NM",
  "35025": "Lea County, NM",
  "35027": "Lincoln County, NM",
  "35028": "Los Alamos County, NM",
  "35029": "Luna County, NM",
  "35031": "McKinley County, NM",
  "35033": "Mora County, NM",
  "35035": "Otero County, NM",
  "35037": "Quay County, NM",
  "35039": "Rio Arriba County, NM",
  "35041": "Roosevelt County, NM",
  "35043": "Sandoval County, NM",
  "35045": "San Juan County, NM",
  "35047": "San Miguel County, NM",
  "35049": "Santa Fe County, NM",
  "35051": "Sierra County, NM",
  "35053": "Socorro County, NM",
  "35055": "Taos County, NM",
  "35057": "Torrance County, NM",
  "35059": "Union County, NM",
  "35061": "Valencia County, NM",
  "36001": "Albany County, NY",
  "36003": "Allegany County, NY",
  "36005": "Bronx County, NY",
  "36007": "Broome County, NY",
  "36009": "Cattaraugus County, NY",
  "36011": "Cayuga County, NY",
  "36013": "Chautauqua County, NY",
  "36015": "Chemung County, NY",
  "36017": "Chenango County, NY",
  "36019": "Clinton County, NY",
  "36021": "Columbia County, NY",
  "36023": "Cortland County, NY",
  "36025": "Delaware County, NY",
  "36027": "Dutchess County, NY",
  "36029": "Erie County, NY",
  "36031": "Essex County, NY",
  "36033": "Franklin County, NY",
  "36035": "Fulton County, NY",
  "36037": "Genesee County, NY",
  "36039": "Greene County, NY",
  "36041": "Hamilton County, NY",
  "36043": "Herkimer County, NY",
  "36045": "Jefferson County, NY",
  "36047": "Kings County, NY",
  "36049": "Lewis County, NY",
  "36051": "Livingston County, NY",
  "36053": "Madison County, NY",
  "36055": "Monroe County, NY",
  "36057": "Montgomery County, NY",
  "36059": "Nassau County, NY",
  "36061": "New York County, NY",
  "36063": "Niagara County, NY",
  "36065": "Oneida County, NY",
  "36067": "Onondaga County, NY",
  "36069": "Ontario County, NY",
  "36071": "Orange County, NY",
  "36073": "Orleans County, NY",
  "36075": "Oswego County, NY",
  "36077": "Otsego County, NY",
  "36079": "Putnam County, NY",
  "36081": "Queens County, NY",
  "36083": "Rensselaer County, NY",
  "36085": "Richmond County, NY",
  "36087": "Rockland County, NY",
  "36089": "St. Lawrence County, NY",
  "36091": "Saratoga County, NY",
  "36093": "Schenectady County, NY",
  "36095": "Schoharie County, NY",
  "36097": "Schuyler County, NY",
  "36099": "Seneca County, NY",
  "36101": "Steuben County, NY",
  "36103": "Suffolk County, NY",
  "36105": "Sullivan County, NY",
  "36107": "Tioga County, NY",
  "36109": "Tompkins County, NY",
  "36111": "Ulster County, NY",
  "36113": "Warren County, NY",
  "36115": "Washington County, NY",
  "36117": "Wayne County, NY",
  "36119": "Westchester County, NY",
  "36121": "Wyoming County, NY",
  "36123": "Yates County, NY",
  "37001": "Alamance County, NC",
  "37003": "Alexander County, NC",
  "37005": "Alleghany County, NC",
  "37007": "Anson County, NC",
  "37009": "Ashe County, NC",
  "37011": "Avery County, NC",
  "37013": "Beaufort County, NC",
  "37015": "Bertie County, NC",
  "37017": "Bladen County, NC",
  "37019": "Brunswick County, NC",
  "37021": "Buncombe County, NC",
  "37023": "Burke County, NC",
  "37025": "Cabarrus County, NC",
  "37027": "Caldwell County, NC",
  "37029": "Camden County, NC",
  "37031": "Carteret County, NC",
  "37033": "Caswell County, NC",
  "37035": "Catawba County, NC",
  "37037": "Chatham County, NC",
  "37039": "Cherokee County, NC",
  "37041": "Chowan County, NC",
  "37043": "Clay County, NC",
  "37045": "Cleveland County, NC",
  "37047": "Columbus County, NC",
  "37049": "Craven County, NC",
  "37051": "Cumberland County, NC",
  "37053": "Currituck County, NC",
  "37055": "Dare County, NC",
  "37057": "Davidson County, NC",
  "37059": "Davie County, NC",
  "37061": "Duplin County, NC",
  "37063": "Durham County, NC",
  "37065": "Edgecombe County, NC",
  "37067": "Forsyth County, NC",
  "37069": "Franklin County, NC",
  "37071": "Gaston County, NC",
  "37073": "Gates County, NC",
  "37075": "Graham County, NC",
  "37077": "Granville County, NC",
  "37079": "Greene County, NC",
  "37081": "Guilford County, NC",
  "37083": "Halifax County, NC",
  "37085": "Harnett County, NC",
  "37087": "Haywood County, NC",
  "37089": "Henderson County, NC",
  "37091": "Hertford County, NC",
  "37093": "Hoke County, NC",
  "37095": "Hyde County, NC",
  "37097": "Iredell County, NC",
  "37099": "Jackson County, NC",
  "37101": "Johnston County, NC",
  "37103": "Jones County, NC",
  "37105": "Lee County, NC",
  "37107": "Lenoir County, NC",
  "37109": "Lincoln County, NC",
  "37111": "McDowell County, NC",
  "37113": "Macon County, NC",
  "37115": "Madison County, NC",
  "37117": "Martin County, NC",
  "37119": "Mecklenburg County, NC",
  "37121": "Mitchell County, NC",
  "37123": "Montgomery County, NC",
  "37125": "Moore County, NC",
  "37127": "Nash County, NC",
  "37129": "New Hanover County, NC",
  "37131": "Northampton County, NC",
  "37133": "Onslow County, NC",
  "37135": "Orange County, NC",
  "37137": "Pamlico County, NC",
  "37139": "Pasquotank County, NC",
  "37141": "Pender County, NC",
  "37143": "Perquimans County, NC",
  "37145": "Person County, NC",
  "37147": "Pitt County, NC",
  "37149": "Polk County, NC",
  "37151": "Randolph County, NC",
  "37153": "Richmond County, NC",
  "37155": "Robeson County, NC",
  "37157": "Rockingham County, NC",
  "37159": "Rowan County, NC",
  "37161": "Rutherford County, NC",
  "37163": "Sampson County, NC",
  "37165": "Scotland County, NC",
  "37167": "Stanly County, NC",
  "37169": "Stokes County, NC",
  "37171": "Surry County, NC",
  "37173": "Swain County, NC",
  "37175": "Transylvania County, NC",
  "37177": "Tyrrell County, NC",
  "37179": "Union County, NC",
  "37181": "Vance County, NC",
  "37183": "Wake County, NC",
  "37185": "Warren County, NC",
  "37187": "Washington County, NC",
  "37189": "Watauga County, NC",
  "37191": "Wayne County, NC",
  "37193": "Wilkes County, NC",
  "37195": "Wilson County, NC",
  "37197": "Yadkin County, NC",
  "37199": "Yancey County, NC",
  "38001": "Adams County, ND",
  "38003": "Barnes County, ND",
  "38005": "Benson County, ND",
  "38007": "Billings County, ND",
  "38009": "Bottineau County, ND",
  "38011": "Bowman County, ND",
  "38013": "Burke County, ND",
  "38015": "Burleigh County, ND",
  "38017": "Cass County, ND",
  "38019": "Cavalier County, ND",
  "38021": "Dickey County, ND",
  "38023": "Divide County, ND",
  "38025": "Dunn County, ND",
  "38027": "Eddy County, ND",
  "38029": "Emmons County, ND",
  "38031": "Foster County, ND",
  "38033": "Golden Valley County, ND",
  "38035": "Grand Forks County, ND",
  "38037": "Grant County, ND",
  "38039": "Griggs County, ND",
  "38041": "Hettinger County, ND",
  "38043": "Kidder County, ND",
  "38045": "LaMoure County, ND",
  "38047": "Logan County, ND",
  "38049": "McHenry County, ND",
  "38051": "McIntosh County, ND",
  "38053": "McKenzie County, ND",
  "38055": "McLean County, ND",
  "38057": "Mercer County, ND",
  "38059": "Morton County, ND",
  "38061": "Mountrail County, ND",
  "38063": "Nelson County, ND",
  "38065": "Oliver County, ND",
  "38067": "Pembina County, ND",
  "38069": "Pierce County, ND",
  "38071": "Ramsey County, ND",
  "38073": "Ransom County, ND",
  "38075": "Renville County, ND",
  "38077": "Richland County, ND",
  "38079": "Rolette County, ND",
  "38081": "Sargent County, ND",
  "38083": "Sheridan County, ND",
  "38085": "Sioux County, ND",
  "38087": "Slope County, ND",
  "38089": "Stark County, ND",
  "38091": "Steele County, ND",
  "38093": "Stutsman County, ND",
  "38095": "Towner County, ND",
  "38097": "Traill County, ND",
  "38099": "Walsh County, ND",
  "38101": "Ward County, ND",
  "38103": "Wells County, ND",
  "38105": "Williams County, ND",
  "39001": "Adams County, OH",
  "39003": "Allen County, OH",
  "39005": "Ashland County, OH",
  "39007": "Ashtabula County, OH",
  "39009": "Athens County, OH",
  "39011": "Auglaize County, OH",
  "39013": "Belmont County, OH",
  "39015": "Brown County, OH",
  "39017": "Butler County, OH",
  "39019": "Carroll County, OH",
  "39021": "Champaign County, OH",
  "39023": "Clark County, OH",
  "39025": "Clermont County, OH",
  "39027": "Clinton County, OH",
  "39029": "Columbiana County, OH",
  "39031": "Coshocton County, OH",
  "39033": "Crawford County, OH",
  "39035": "Cuyahoga County, OH",
  "39037": "Darke County, OH",
  "39039": "Defiance County, OH",
  "39041": "Delaware County, OH",
  "39043": "Erie County, OH",
  "39045": "Fairfield County, OH",
  "39047": "Fayette County, OH",
  "39049": "Franklin County, OH",
  "39051": "Fulton County, OH",
  "39053": "Gallia County, OH",
  "39055": "Geauga County, OH",
  "39057": "Greene County, OH",
  "39059": "Guernsey County, OH",
  "39061": "Hamilton County, OH",
  "39063": "Hancock County, OH",
  "39065": "Hardin County, OH",
  "39067": "Harrison County, OH",
  "39069": "Henry County, OH",
  "39071": "Highland County, OH",
  "39073": "Hocking County, OH",
  "39075": "Holmes County, OH",
  "39077": "Huron County, OH",
  "39079": "Jackson County, OH",
  "39081": "Jefferson County, OH",
  "39083": "Knox County, OH",
  "39085": "Lake County, OH",
  "39087": "Lawrence County, OH",
  "39089": "Licking County, OH",
  "39091": "Logan County, OH",
  "39093": "Lorain County, OH",
  "39095": "Lucas County, OH",
  "39097": "Madison County, OH",
  "39099": "Mahoning County, OH",
  "39101": "Marion County, OH",
  "39103": "Medina County, OH",
  "39105": "Meigs County, OH",
  "39107": "Mercer County, OH",
  "39109": "Miami County, OH",
  "39111": "Monroe County, OH",
  "39113": "Montgomery County, OH",
  "39115": "Morgan County, OH",
  "39117": "Morrow County, OH",
  "39119": "Muskingum County, OH",
  "39121": "Noble County, OH",
  "39123": "Ottawa County, OH",
  "39125": "Paulding County, OH",
  "39127": "Perry County, OH",
  "39129": "Pickaway County, OH",
  "39131": "Pike County, OH",
  "39133": "Portage County, OH",
  "39135": "Preble County, OH",
  "39137": "Putnam County, OH",
  "39139": "Richland County, OH",
  "39141": "Ross County, OH",
  "39143": "Sandusky County, OH",
  "39145": "Scioto County, OH",
  "39147": "Seneca County, OH",
  "39149": "Shelby County, OH",
  "39151": "Stark County, OH",
  "39153": "Summit County, OH",
  "39155": "Trumbull County, OH",
  "39157": "Tuscarawas County, OH",
  "39159": "Union County, OH",
  "39161": "Van Wert County, OH",
  "39163": "Vinton County, OH",
  "39165": "Warren County, OH",
  "39167": "Washington County, OH",
  "39169": "Wayne County, OH",
  "39171": "Williams County, OH",
  "39173": "Wood County, OH",
  "39175": "Wyandot County, OH",
  "40001": "Adair County, OK",
  "40003": "Alfalfa County, OK",
  "40005": "Atoka County, OK",
  "40007": "Beaver County, OK",
  "40009": "Beckham County, OK",
  "40011": "Blaine County, OK",
  "40013": "Bryan County, OK",
  "40015": "Caddo County, OK",
  "40017": "Canadian County, OK",
  "40019": "Carter County, OK",
  "40021": "Cherokee County, OK",
  "40023": "Choctaw County, OK",
  "40025": "Cimarron County, OK",
  "40027": "Cleveland County, OK",
  "40029": "Coal County, OK",
  "40031": "Comanche County, OK",
  "40033": "Cotton County, OK",
  "40035": "Craig County, OK",
  "40037": "Creek County, OK",
  "40039": "Custer County, OK",
  "40041": "Delaware County, OK",
  "40043": "Dewey County, OK",
  "40045": "Ellis County, OK",
  "40047": "Garfield County, OK",
  "40049": "Garvin County, OK",
  "40051": "Grady County, OK",
  "40053": "Grant County, OK",
  "40055": "Greer County, OK",
  "40057": "Harmon County, OK",
  "40059": "Harper County, OK",
  "40061": "Haskell County, OK",
  "40063": "Hughes County, OK",
  "40065": "Jackson County, OK",
  "40067": "Jefferson County, OK",
  "40069": "Johnston County, OK",
  "40071": "Kay County, OK",
  "40073": "Kingfisher County, OK",
  "40075": "Kiowa County, OK",
  "40077": "Latimer County, OK",
  "40079": "Le Flore County, OK",
  "40081": "Lincoln County, OK",
  "40083": "Logan County, OK",
  "40085": "Love County, OK",
  "40087": "McClain County, OK",
  "40089": "McCurtain County, OK",
  "40091": "McIntosh County, OK",
  "40093": "Major County, OK",
  "40095": "Marshall County, OK",
  "40097": "Mayes County, OK",
  "40099": "Murray County, OK",
  "40101": "Muskogee County, OK",
  "40103": "Noble County, OK",
  "40105": "Nowata County, OK",
  "40107": "Okfuskee County, OK",
  "40109": "Oklahoma County, OK",
  "40111": "Okmulgee County, OK",
  "40113": "Osage County, OK",
  "40115": "Ottawa County, OK",
  "40117": "Pawnee County, OK",
  "40119": "Payne County, OK",
  "40121": "Pittsburg County, OK",
  "40123": "Pontotoc County, OK",
  "40125": "Pottawatomie County, OK",
  "40127": "Pushmataha County, OK",
  "40129": "Roger Mills County, OK",
  "40131": "Rogers County, OK",
  "40133": "Seminole County, OK",
  "40135": "Sequoyah County, OK",
  "40137": "Stephens County, OK",
  "40139": "Texas County, OK",
  "40141": "Tillman County, OK",
  "40143": "Tulsa County, OK",
  "40145": "Wagoner County, OK",
  "40147": "Washington County, OK",
  "40149": "Washita County, OK",
  "40151": "Woods County, OK",
  "40153": "Woodward County, OK",
  "41001": "Baker County, OR",
  "41003": "Benton County, OR",
  "41005": "Clackamas County, OR",
  "41007": "Clatsop County, OR",
  "41009": "Columbia County, OR",
  "41011": "Coos County, OR",
  "41013": "Crook County, OR",
  "41015": "Curry County, OR",
  "41017": "Deschutes County, OR",
  "41019": "Douglas County, OR",
  "41021": "Gilliam County, OR",
  "41023": "Grant County, OR",
  "41025": "Harney County, OR",
  "41027": "Hood River County, OR",
  "41029": "Jackson County, OR",
  "41031": "Jefferson County, OR",
  "41033": "Josephine County, OR",
  "41035": "Klamath County, OR",
  "41037": "Lake County, OR",
  "41039": "Lane County, OR",
  "41041": "Lincoln County, OR",
  "41043": "Linn County, OR",
  "41045": "Malheur County, OR",
  "41047": "Marion County, OR",
  "41049": "Morrow County, OR",
  "41051": "Multnomah County, OR",
  "41053": "Polk County, OR",
  "41055": "Sherman County, OR",
  "41057": "Tillamook County, OR",
  "41059": "Umatilla County, OR",
  "41061": "Union County, OR",
  "41063": "Wallowa County, OR",
  "41065": "Wasco County, OR",
  "41067": "Washington County, OR",
  "41069": "Wheeler County, OR",
  "41071": "Yamhill County, OR",
  "42001": "Adams County, PA",
  "42003": "Allegheny County, PA",
  "42005": "Armstrong County, PA",
  "42007": "Beaver County, PA",
  "42009": "Bedford County, PA",
  "42011": "Berks County, PA",
  "42013": "Blair County, PA",
  "42015": "Bradford County, PA",
  "42017": "Bucks County, PA",
  "42019": "Butler County, PA",
  "42021": "Cambria County, PA",
  "42023": "Cameron County, PA",
  "42025": "Carbon County, PA",
  "42027": "Centre County, PA",
  "42029": "Chester County, PA",
  "42031": "Clarion County, PA",
  "42033": "Clearfield County, PA",
  "42035": "Clinton County, PA",
  "42037": "Columbia County, PA",
  "42039": "Crawford County, PA",
  "42041": "Cumberland County, PA",
  "42043": "Dauphin County, PA",
  "42045": "Delaware County, PA",
  "42047": "Elk County, PA",
  "42049": "Erie County, PA",
  "42051": "Fayette County, PA",
  "42053": "Forest County, PA",
  "42055": "Franklin County, PA",
  "42057": "Fulton County, PA",
  "42059": "Greene County, PA",
  "42061": "Huntingdon County, PA",
  "42063": "Indiana County, PA",
  "42065": "Jefferson County, PA",
  "42067": "Juniata County, PA",
  "42069": "Lackawanna County, PA",
  "42071": "Lancaster County, PA",
  "42073": "Lawrence County, PA",
  "42075": "Lebanon County, PA",
  "42077": "Lehigh County, PA",
  "42079": "Luzerne County, PA",
  "42081": "Lycoming County, PA",
  "42083": "McKean County, PA",
  "42085": "Mercer County, PA",
  "42087": "Mifflin County, PA",
  "42089": "Monroe County, PA",
  "42091": "Montgomery County, PA",
  "42093": "Montour County, PA",
  "42095": "Northampton County, PA",
  "42097": "Northumberland County, PA",
  "42099": "Perry County, PA",
  "42101": "Philadelphia County, PA",
  "42103": "Pike County, PA",
  "42105": "Potter County, PA",
  "42107": "Schuylkill County, PA",
  "42109": "Snyder County, PA",
  "42111": "Somerset County, PA",
  "42113": "Sullivan County, PA",
  "42115": "Susquehanna County, PA",
  "42117": "Tioga County, PA",
  "42119": "Union County, PA",
  "42121": "Venango County, PA",
  "42123": "Warren County, PA",
  "42125": "Washington County, PA",
  "42127": "Wayne County, PA",
  "42129": "Westmoreland County, PA",
  "42131": "Wyoming County, PA",
  "42133": "York County, PA",
  "44001": "Bristol County, RI",
  "44003": "Kent County, RI",
  "44005": "Newport County, RI",
  "44007": "Providence County, RI",
  "44009": "Washington County, RI",
  "45001": "Abbeville County, SC",
  "45003": "Aiken County, SC",
  "45005": "Allendale County, SC",
  "45007": "Anderson County, SC",
  "45009": "Bamberg County, SC",
  "45011": "Barnwell County, SC",
  "45013": "Beaufort County, SC",
  "45015": "Berkeley County, SC",
  "45017": "Calhoun County, SC",
  "45019": "Charleston County, SC",
  "45021": "Cherokee County, SC",
  "45023": "Chester County, SC",
  "45025": "Chesterfield County, SC",
  "45027": "Clarendon County, SC",
  "45029": "Colleton County, SC",
  "45031": "Darlington County, SC",
  "45033": "Dillon County, SC",
  "45035": "Dorchester County, SC",
  "45037": "Edgefield County, SC",
  "45039": "Fairfield County, SC",
  "45041": "Florence County, SC",
  "45043": "Georgetown County, SC",
  "45045": "Greenville County, SC",
  "45047": "Greenwood County, SC",
  "45049": "Hampton County, SC",
  "45051": "Horry County, SC",
  "45053": "Jasper County, SC",
  "45055": "Kershaw County, SC",
  "45057": "Lancaster County, SC",
  "45059": "Laurens County, SC",
  "45061": "Lee County, SC",
  "45063": "Lexington County, SC",
  "45065": "McCormick County, SC",
  "45067": "Marion County, SC",
  "45069": "Marlboro County, SC",
  "45071": "Newberry County, SC",
  "45073": "Oconee County, SC",
  "45075": "Orangeburg County, SC",
  "45077": "Pickens County, SC",
  "45079": "Richland County, SC",
  "45081": "Saluda County, SC",
  "45083": "Spartanburg County, SC",
  "45085": "Sumter County, SC",
  "45087": "Union County, SC",
  "45089": "Williamsburg County, SC",
  "45091": "York County, SC",
  "46003": "Aurora County, SD",
  "46005": "Beadle County, SD",
  "46007": "Bennett County, SD",
  "46009": "Bon Homme County, SD",
  "46011": "Brookings County, SD",
  "46013": "Brown County, SD",
  "46015": "Brule County, SD",
  "46017": "Buffalo County, SD",
  "46019": "Butte County, SD",
  "46021": "Campbell County, SD",
  "46023": "Charles Mix County, SD",
  "46025": "Clark County, SD",
  "46027": "Clay County, SD",
  "46029": "Codington County, SD",
  "46031": "Corson County, SD",
  "46033": "Custer County, SD",
  "46035": "Davison County, SD",
  "46037": "Day County, SD",
  "46039": "Deuel County, SD",
  "46041": "Dewey County, SD",
  "46043": "Douglas County, SD",
  "46045": "Edmunds County, SD",
  "46047": "Fall River County, SD",
  "46049": "Faulk County, SD",
  "46051": "Grant County, SD",
  "46053": "Gregory County, SD",
  "46055": "Haakon County, SD",
  "46057": "Hamlin County, SD",
  "46059": "Hand County, SD",
  "46061": "Hanson County, SD",
  "46063": "Harding County, SD",
  "46065": "Hughes County, SD",
  "46067": "Hutchinson County, SD",
  "46069": "Hyde County, SD",
  "46071": "Jackson County, SD",
  "46073": "Jerauld County, SD",
  "46075": "Jones County, SD",
  "46077": "Kingsbury County, SD",
  "46079": "Lake County, SD",
  "46081": "Lawrence County, SD",
  "46083": "Lincoln County, SD",
  "46085": "Lyman County, SD",
  "46087": "McCook County, SD",
  "46089": "McPherson County, SD",
  "46091": "Marshall County, SD",
  "46093": "Meade County, SD",
  "46095": "Mellette County, SD",
  "46097": "Miner County, SD",
  "46099": "Minnehaha County, SD",
  "46101": "Moody County, SD",
  "46102": "Oglala Lakota County, SD",
  "46103": "Pennington County, SD",
  "46105": "Perkins County, SD",
  "46107": "Potter County, SD",
  "46109": "Roberts County, SD",
  "46111": "Sanborn County, SD",
  "46115": "Spink County, SD",
  "46117": "Stanley County, SD",
  "46119": "Sully County, SD",
  "46121": "Todd County, SD",
  "46123": "Tripp County, SD",
  "46125": "Turner County, SD",
  "46127": "Union County, SD",
  "46129": "Walworth County, SD",
  "46135": "Yankton County, SD",
  "46137": "Ziebach County, SD",
  "47001": "Anderson County, TN",
  "47003": "Bedford County, TN",
  "47005": "Benton County, TN",
  "47007": "Bledsoe County, TN",
  "47009": "Blount County, TN",
  "47011": "Bradley County, TN",
  "47013": "Campbell County, TN",
  "47015": "Cannon County, TN",
  "47017": "Carroll County, TN",
  "47019": "Carter County, TN",
  "47021": "Cheatham County, TN",
  "47023": "Chester County, TN",
  "47025": "Claiborne County, TN",
  "47027": "Clay County, TN",
  "47029": "Cocke County, TN",
  "47031": "Coffee County, TN",
  "47033": "Crockett County, TN",
  "47035": "Cumberland County, TN",
  "47037": "Davidson County, TN",
  "47039": "Decatur County, TN",
  "47041": "DeKalb County, TN",
  "47043": "Dickson County, TN",
  "47045": "Dyer County, TN",
  "47047": "Fayette County, TN",
  "47049": "Fentress County, TN",
  "47051": "Franklin County, TN",
  "47053": "Gibson County, TN",
  "47055": "Giles County, TN",
  "47057": "Grainger County, TN",
  "47059": "Greene County, TN",
  "47061": "Grundy County, TN",
  "47063": "Hamblen County, TN",
  "47065": "Hamilton County, TN",
  "47067": "Hancock County, TN",
  "47069": "Hardeman County, TN",
  "47071": "Hardin County, TN",
  "47073": "Hawkins County, TN",
  "47075": "Haywood County, TN",
  "47077": "Henderson County, TN",
  "47079": "Henry County, TN",
  "47081": "Hickman County, TN",
  "47083": "Houston County, TN",
  "47085": "Humphreys County, TN",
  "47087": "Jackson County, TN",
  "47089": "Jefferson County, TN",
  "47091": "Johnson County, TN",
  "47093": "Knox County, TN",
  "47095": "Lake County, TN",
  "47097": "Lauderdale County, TN",
  "47099": "Lawrence County, TN",
  "47101": "Lewis County, TN",
  "47103": "Lincoln County, TN",
  "47105": "Loudon County, TN",
  "47107": "McMinn County, TN",
  "47109": "McNairy County, TN",
  "47111": "Macon County, TN",
  "47113": "Madison County, TN",
  "47115": "Marion County, TN",
  "47117": "Marshall County, TN",
  "47119": "Maury County, TN",
  "47121": "Meigs County, TN",
  "47123": "Monroe County, TN",
  "47125": "Montgomery County, TN",
  "47127": "Moore County, TN",
  "47129": "Morgan County, TN",
  "47131": "Obion County, TN",
  "47133": "Overton County, TN",
  "47135": "Perry County, TN",
  "47137": "Pickett County, TN",
  "47139": "Polk County, TN",
  "47141": "Putnam County, TN",
  "47143": "Rhea County, TN",
  "47145": "Roane County, TN",
  "47147": "Robertson County, TN",
  "47149": "Rutherford County, TN",
  "47151": "Scott County, TN",
  "47153": "Sequatchie County, TN",
  "47155": "Sevier County, TN",
  "47157": "Shelby County, TN",
  "47159": "Smith County, TN",
  "47161": "Stewart County, TN",
  "47163": "Sullivan County, TN",
  "47165": "Sumner County, TN",
  "47167": "Tipton County, TN",
  "47169": "Trousdale County, TN",
  "47171": "Unicoi County, TN",
  "47173": "Union County, TN",
  "47175": "Van Buren County, TN",
  "47177": "Warren County, TN",
  "47179": "Washington County, TN",
  "47181": "Wayne County, TN",
  "47183": "Weakley County, TN",
  "47185": "White County, TN",
  "47187": "Williamson County, TN",
  "47189": "Wilson County, TN",
  "48001": "Anderson County, TX",
  "48003": "Andrews County, TX",
  "48005": "Angelina County, TX",
  "48007": "Aransas County, TX",
  "48009": "Archer County, TX",
  "48011": "Armstrong County, TX",
  "48013": "Atascosa County, TX",
  "48015": "Austin County, TX",
  "48017": "Bailey County, TX",
  "48019": "Bandera County, TX",
  "48021": "Bastrop County, TX",
  "48023": "Baylor County, TX",
  "48025": "Bee County, TX",
  "48027": "Bell County, TX",
  "48029": "Bexar County, TX",
  "48031": "Blanco County, TX",
  "48033": "Borden County, TX",
  "48035": "Bosque County, TX",
  "48037": "Bowie County, TX",
  "48039": "Brazoria County, TX",
  "48041": "Brazos County, TX",
  "48043": "Brewster County, TX",
  "48045": "Briscoe County, TX",
  "48047": "Brooks County, TX",
  "48049": "Brown County, TX",
  "48051": "Burleson County, TX",
  "48053": "Burnet County, TX",
  "48055": "Caldwell County, TX",
  "48057": "Calhoun County, TX",
  "48059": "Callahan County, TX",
  "48061": "Cameron County, TX",
  "48063": "Camp County, TX",
  "48065": "Carson County, TX",
  "48067": "Cass County, TX",
  "48069": "Castro County, TX",
  "48071": "Chambers County, TX",
  "48073": "Cherokee County, TX",
  "48075": "Childress County, TX",
  "48077": "Clay County, TX",
  "48079": "Cochran County, TX",
  "48081": "Coke County, TX",
  "48083": "Coleman County, TX",
  "48085": "Collin County, TX",
  "48087": "Collingsworth County, TX",
  "48089": "Colorado County, TX",
  "48091": "Comal County, TX",
  "48093": "Comanche County, TX",
  "48095": "Concho County, TX",
  "48097": "Cooke County, TX",
  "48099": "Coryell County, TX",
  "48101": "Cottle County, TX",
  "48103": "Crane County, TX",
  "48105": "Crockett County, TX",
  "48107": "Crosby County, TX",
  "48109": "Culberson County, TX",
  "48111": "Dallam County, TX",
  "48113": "Dallas County, TX",
  "48115": "Dawson County, TX",
  "48117": "Deaf Smith County, TX",
  "48119": "Delta County, TX",
  "48121": "Denton County, TX",
  "48123": "DeWitt County, TX",
  "48125": "Dickens County, TX",
  "48127": "Dimmit County, TX",
  "48129": "Donley County, TX",
  "48131": "Duval County, TX",
  "48133": "Eastland County, TX",
  "48135": "Ector County, TX",
  "48137": "Edwards County, TX",
  "48139": "Ellis County, TX",
  "48141": "El Paso County, TX",
  "48143": "Erath County, TX",
  "48145": "Falls County, TX",
  "48147": "Fannin County, TX",
  "48149": "Fayette County, TX",
  "48151": "Fisher County, TX",
  "48153": "Floyd County, TX",
  "48155": "Foard County, TX",
  "48157": "Fort Bend County, TX",
  "48159": "Franklin County, TX",
  "48161": "Freestone County, TX",
  "48163": "Frio County, TX",
  "48165": "Gaines County, TX",
  "48167": "Galveston County, TX",
  "48169": "Garza County, TX",
  "48171": "Gillespie County, TX",
  "48173": "Glasscock County, TX",
  "48175": "Goliad County, TX",
  "48177": "Gonzales County, TX",
  "48179": "Gray County, TX",
  "48181": "Grayson County, TX",
  "48183": "Gregg County, TX",
  "48185": "Grimes County, TX",
  "48187": "Guadalupe County, TX",
  "48189": "Hale County, TX",
  "48191": "Hall County, TX",
  "48193": "Hamilton County, TX",
  "48195": "Hansford County, TX",
  "48197": "Hardeman County, TX",
  "48199": "Hardin County, TX",
  "48201": "Harris County, TX",
  "48203": "Harrison County, TX",
  "48205": "Hartley County, TX",
  "48207": "Haskell County, TX",
  "48209": "Hays County, TX",
  "48211": "Hemphill County, TX",
  "48213": "Henderson County, TX",
  "48215": "Hidalgo County, TX",
  "48217": "Hill County, TX",
  "48219": "Hockley County, TX",
  "48221": "Hood County, TX",
  "48223": "Hopkins County, TX",
  "48225": "Houston County, TX",
  "48227": "Howard County, TX",
  "48229": "Hudspeth County, TX",
  "48231": "Hunt County, TX",
  "48233": "Hutchinson County, TX",
  "48235": "Irion County, TX",
  "48237": "Jack County, TX",
  "48239": "Jackson County, TX",
  "48241": "Jasper County, TX",
  "48243": "Jeff Davis County, TX",
  "48245": "Jefferson County, TX",
  "48247": "Jim Hogg County, TX",
  "48249": "Jim Wells County, TX",
  "48251": "Johnson County, TX",
  "48253": "Jones County, TX",
  "48255": "Karnes County, TX",
  "48257": "Kaufman County, TX",
  "48259": "Kendall County, TX",
  "48261": "Kenedy County, TX",
  "48263": "Kent County, TX",
  "48265": "Kerr County, TX",
  "48267": "Kimble County, TX",
  "48269": "King County, TX",
  "48271": "Kinney County, TX",
  "48273": "Kleberg County, TX",
  "48275": "Knox County, TX",
  "48277": "Lamar County, TX",
  "48279": "Lamb County, TX",
  "48281": "Lampasas County, TX",
  "48283": "La Salle County, TX",
  "48285": "Lavaca County, TX",
  "48287": "Lee County, TX",
  "48289": "Leon County, TX",
  "48291": "Liberty County, TX",
  "48293": "Limestone County, TX",
  "48295": "Lipscomb County, TX",
  "48297": "Live Oak County, TX",
  "48299": "Llano County, TX",
  "48301": "Loving County, TX",
  "48303": "Lubbock County, TX",
  "48305": "Lynn County, TX",
  "48307": "McCulloch County, TX",
  "48309": "McLennan County, TX",
  "48311": "McMullen County, TX",
  "48313": "Madison County, TX",
  "48315": "Marion County, TX",
  "48317": "Martin County, TX",
  "48319": "Mason County, TX",
  "48321": "Matagorda County, TX",
  "48323": "Maverick County, TX",
  "48325": "Medina County, TX",
  "48327": "Menard County, TX",
  "48329": "Midland County, TX",
  "48331": "Milam County, TX",
  "48333": "Mills County, TX",
  "48335": "Mitchell County, TX",
  "48337": "Montague County, TX",
  "48339": "Montgomery County, TX",
  "48341": "Moore County, TX",
  "48343": "Morris County, TX",
  "48345": "Motley County, TX",
  "48347": "Nacogdoches County, TX",
  "48349": "Navarro County, TX",
  "48351": "Newton County, TX",
  "48353": "Nolan County, TX",
  "48355": "Nueces County, TX",
  "48357": "Ochiltree County, TX",
  "48359": "Oldham County, TX",
  "48361": "Orange County, TX",
  "48363": "Palo Pinto County, TX",
  "48365": "Panola County, TX",
  "48367": "Parker County, TX",
  "48369": "Parmer County, TX",
  "48371": "Pecos County, TX",
  "48373": "Polk County, TX",
  "48375": "Potter County, TX",
  "48377": "Presidio County, TX",
  "48379": "Rains County, TX",
  "48381": "Randall County, TX",
  "48383": "Reagan County, TX",
  "48385": "Real County, TX",
  "48387": "Red River County, TX",
  "48389": "Reeves County, TX",
  "48391": "Refugio County, TX",
  "48393": "Roberts County, TX",
  "48395": "Robertson County, TX",
  "48397": "Rockwall County, TX",
  "48399": "Runnels County, TX",
  "48401": "Rusk County, TX",
  "48403": "Sabine County, TX",
  "48405": "San Augustine County, TX",
  "48407": "San Jacinto County, TX",
  "48409": "San Patricio County, TX",
  "48411": "San Saba County, TX",
  "48413": "Schleicher County, TX",
  "48415": "Scurry County, TX",
  "48417": "Shackelford County, TX",
  "48419": "Shelby County, TX",
  "48421": "Sherman County, TX",
  "48423": "Smith County, TX",
  "48425": "Somervell County, TX",
  "48427": "Starr County, TX",
  "48429": "Stephens County, TX",
  "48431": "Sterling County, TX",
  "48433": "Stonewall County, TX",
  "48435": "Sutton County, TX",
  "48437": "Swisher County, TX",
  "48439": "Tarrant County, TX",
  "48441": "Taylor County, TX",
  "48443": "Terrell County, TX",
  "48445": "Terry County, TX",
  "48447": "Throckmorton County, TX",
  "48449": "Titus County, TX",
  "48451": "Tom Green County, TX",
  "48453": "Travis County, TX",
  "48455": "Trinity County, TX",
  "48457": "Tyler County, TX",
  "48459": "Upshur County, TX",
  "48461": "Upton County, TX",
  "48463": "Uvalde County, TX",
  "48465": "Val Verde County, TX",
  "48467": "Van Zandt County, TX",
  "48469": "Victoria County, TX",
  "48471": "Walker County, TX",
  "48473": "Waller County, TX",
  "48475": "Ward County, TX",
  "48477": "Washington County, TX",
  "48479": "Webb County, TX",
  "48481": "Wharton County, TX",
  "48483": "Wheeler County, TX",
  "48485": "Wichita County, TX",
  "48487": "Wilbarger County, TX",
  "48489": "Willacy County, TX",
  "48491": "Williamson County, TX",
  "48493": "Wilson County, TX",
  "48495": "Winkler County, TX",
  "48497": "Wise County, TX",
  "48499": "Wood County, TX",
  "48501": "Yoakum County, TX",
  "48503": "Young County, TX",
  "48505": "Zapata County, TX",
  "48507": "Zavala County, TX",
  "49001": "Beaver County, UT",
  "49003": "Box Elder County, UT",
  "49005": "Cache County, UT",
  "49007": "Carbon County, UT",
  "49009": "Daggett County, UT",
  "49011": "Davis County, UT",
  "49013": "Duchesne County, UT",
  "49015": "Emery County, UT",
  "49017": "Garfield County, UT",
  "49019": "Grand County, UT",
  "49021": "Iron County, UT",
  "49023": "Juab County, UT",
  "49025": "Kane County, UT",
  "49027": "Millard County, UT",
  "49029": "Morgan County, UT",
  "49031": "Piute County, UT",
  "49033": "Rich County, UT",
  "49035": "Salt Lake County, UT",
  "49037": "San Juan County, UT",
  "49039": "Sanpete County, UT",
  "49041": "Sevier County, UT",
  "49043": "Summit County, UT",
  "49045": "Tooele County, UT",
  "49047": "Uintah County, UT",
  "49049": "Utah County, UT",
  "49051": "Wasatch County, UT",
  "49053": "Washington County, UT",
  "49055": "Wayne County, UT",
  "49057": "Weber County, UT",
  "50001": "Addison County, VT",
  "50003": "Bennington County, VT",
  "50005": "Caledonia County, VT",
  "50007": "Chittenden County, VT",
  "50009": "Essex County, VT",
  "50011": "Franklin County, VT",
  "50013": "Grand Isle County, VT",
  "50015": "Lamoille County, VT",
  "50017": "Orange County, VT",
  "50019": "Orleans County, VT",
  "50021": "Rutland County, VT",
  "50023": "Washington County, VT",
  "50025": "Windham County, VT",
  "50027": "Windsor County, VT",
  "51001": "Accomack County, VA",
  "51003": "Albemarle County, VA",
  "51005": "Alleghany County, VA",
  "51007": "Amelia County, VA",
  "51009": "Amherst County, VA",
  "51011": "Appomattox County, VA",
  "51013": "Arlington County, VA",
  "51015": "Augusta County, VA",
  "51017": "Bath County, VA",
  "51019": "Bedford County, VA",
  "51021": "Bland County, VA",
  "51023": "Botetourt County, VA",
  "51025": "Brunswick County, VA",
  "51027": "Buchanan County, VA",
  "51029": "Buckingham County, VA",
  "51031": "Campbell County, VA",
  "51033": "Caroline County, VA",
  "51035": "Carroll County, VA",
  "51036": "Charles City County, VA",
  "51037": "Charlotte County, VA",
  "51041": "Chesterfield County, VA",
  "51043": "Clarke County, VA",
  "51045": "Craig County, VA",
  "51047": "Culpeper County, VA",
  "51049": "Cumberland County, VA",
  "51051": "Dickenson County, VA",
  "51053": "Dinwiddie County, VA",
  "51057": "Essex County, VA",
  "51059": "Fairfax County, VA",
  "51061": "Fauquier County, VA",
  "51063": "Floyd County, VA",
  "51065": "Fluvanna County, VA",
  "51067": "Franklin County, VA",
  "51069": "Frederick County, VA",
  "51071": "Giles County, VA",
  "51073": "Gloucester County, VA",
  "51075": "Goochland County, VA",
  "51077": "Grayson County, VA",
  "51079": "Greene County, VA",
  "51081": "Greensville County, VA",
  "51083": "Halifax County, VA",
  "51085": "Hanover County, VA",
  "51087": "Henrico County, VA",
  "51089": "Henry County, VA",
  "51091": "Highland County, VA",
  "51093": "Isle of Wight County, VA",
  "51095": "James City County, VA",
  "51097": "King and Queen County, VA",
  "51099": "King George County, VA",
  "51101": "King William County, VA",
  "51103": "Lancaster County, VA",
  "51105": "Lee County, VA",
  "51107": "Loudoun County, VA",
  "51109": "Louisa County, VA",
  "51111": "Lunenburg County, VA",
  "51113": "Madison County, VA",
  "51115": "Mathews County, VA",
  "51117": "Mecklenburg County, VA",
  "51119": "Middlesex County, VA",
  "51121": "Montgomery County, VA",
  "51125": "Nelson County, VA",
  "51127": "New Kent County, VA",
  "51131": "Northampton County, VA",
  "51133": "Northumberland County, VA",
  "51135": "Nottoway County, VA",
  "51137": "Orange County, VA",
  "51139": "Page County, VA",
  "51141": "Patrick County, VA",
  "51143": "Pittsylvania County, VA",
  "51145": "Powhatan County, VA",
  "51147": "Prince Edward County, VA",
  "51149": "Prince George County, VA",
  "51153": "Prince William County, VA",
  "51155": "Pulaski County, VA",
  "51157": "Rappahannock County, VA",
  "51159": "Richmond County, VA",
  "51161": "Roanoke County, VA",
  "51163": "Rockbridge County, VA",
  "51165": "Rockingham County, VA",
  "51167": "Russell County, VA",
  "51169": "Scott County, VA",
  "51171": "Shenandoah County, VA",
  "51173": "Smyth County, VA",
  "51175": "Southampton County, VA",
  "51177": "Spotsylvania County, VA",
  "51179": "Stafford County, VA",
  "51181": "Surry County, VA",
  "51183": "Sussex County, VA",
  "51185": "Tazewell County, VA",
  "51187": "Warren County, VA",
  "51191": "Washington County, VA",
  "51193": "Westmoreland County, VA",
  "51195": "Wise County, VA",
  "51197": "Wythe County, VA",
  "51199": "York County, VA",
  "51510": "Alexandria city, VA",
  "51520": "Bristol city, VA",
  "51530": "Buena Vista city, VA",
  "51540": "Charlottesville city, VA",
  "51550": "Chesapeake city, VA",
  "51570": "Colonial Heights city, VA",
  "51580": "Covington city, VA",
  "51590": "Danville city, VA",
  "51595": "Emporia city, VA",
  "51600": "Fairfax city, VA",
  "51610": "Falls Church city, VA",
  "51620": "Franklin city, VA",
  "51630": "Fredericksburg city, VA",
  "51640": "Galax city, VA",
  "51650": "Hampton city, VA",
  "51660": "Harrisonburg city, VA",
  "51670": "Hopewell city, VA",
  "51678": "Lexington city, VA",
  "51680": "Lynchburg city, VA",
  "51683": "Manassas city, VA",
  "51685": "Manassas Park city, VA",
  "51690": "Martinsville city, VA",
  "51700": "Newport News city, VA",
  "51710": "Norfolk city, VA",
  "51720": "Norton city, VA",
  "51730": "Petersburg city, VA",
  "51735": "Poquoson city, VA",
  "51740": "Portsmouth city, VA",
  "51750": "Radford city, VA",
  "51760": "Richmond city, VA",
  "51770": "Roanoke city, VA",
  "51775": "Salem city, VA",
  "51790": "Staunton city, VA",
  "51800": "Suffolk city, VA",
  "51810": "Virginia Beach city, VA",
  "51820": "Waynesboro city, VA",
  "51830": "Williamsburg city, VA",
  "51840": "Winchester city, VA",
  "53001": "Adams County, WA",
  "53003": "Asotin County, WA",
  "53005": "Benton County, WA",
  "53007": "Chelan County, WA",
  "53009": "Clallam County, WA",
  "53011": "Clark County, WA",
  "53013": "Columbia County, WA",
  "53015": "Cowlitz County, WA",
  "53017": "Douglas County, WA",
  "53019": "Ferry County, WA",
  "53021": "Franklin County, WA",
  "53023": "Garfield County, WA",
  "53025": "Grant County, WA",
  "53027": "Grays Harbor County, WA",
  "53029": "Island County, WA",
  "53031": "Jefferson County, WA",
  "53033": "King County, WA",
  "53035": "Kitsap County, WA",
  "53037": "Kittitas County, WA",
  "53039": "Klickitat County, WA",
  "53041": "Lewis County, WA",
  "53043": "Lincoln County, WA",
  "53045": "Mason County, WA",
  "53047": "Okanogan County, WA",
  "53049": "Pacific County, WA",
  "53051": "Pend Oreille County, WA",
  "53053": "Pierce County, WA",
  "53055": "San Juan County, WA",
  "53057": "Skagit County, WA",
  "53059": "Skamania County, WA",
  "53061": "Snohomish County, WA",
  "53063": "Spokane County, WA",
  "53065": "Stevens County, WA",
  "53067": "Thurston County, WA",
  "53069": "Wahkiakum County, WA",
  "53071": "Walla Walla County, WA",
  "53073": "Whatcom County, WA",
  "53075": "Whitman County, WA",
  "53077": "Yakima County, WA",
  "54001": "Barbour County, WV",
  "54003": "Berkeley County, WV",
  "54005": "Boone County, WV",
  "54007": "Braxton County, WV",
  "54009": "Brooke County, WV",
  "54011": "Cabell County, WV",
  "54013": "Calhoun County, WV",
  "54015": "Clay County, WV",
  "54017": "Doddridge County, WV",
  "54019": "Fayette County, WV",
  "54021": "Gilmer County, WV",
  "54023": "Grant County, WV",
  "54025": "Greenbrier County, WV",
  "54027": "Hampshire County, WV",
  "54029": "Hancock County, WV",
  "54031": "Hardy County, WV",
  "54033": "Harrison County, WV",
  "54035": "Jackson County, WV",
  "54037": "Jefferson County, WV",
  "54039": "Kanawha County, WV",
  "54041": "Lewis County, WV",
  "54043": "Lincoln County, WV",
  "54045": "Logan County, WV",
  "54047": "McDowell County, WV",
  "54049": "Marion County, WV",
  "54051": "Marshall County, WV",
  "54053": "Mason County, WV",
  "54055": "Mercer County, WV",
  "54057": "Mineral County, WV",
  "54059": "Mingo County, WV",
  "54061": "Monongalia County, WV",
  "54063": "Monroe County, WV",
  "54065": "Morgan County, WV",
  "54067": "Nicholas County, WV",
  "54069": "Ohio County, WV",
  "54071": "Pendleton County, WV",
  "54073": "Pleasants County, WV",
  "54075": "Pocahontas County, WV",
  "54077": "Preston County, WV",
  "54079": "Putnam County, WV",
  "54081": "Raleigh County, WV",
  "54083": "Randolph County, WV",
  "54085": "Ritchie County, WV",
  "54087": "Roane County, WV",
  "54089": "Summers County, WV",
  "54091": "Taylor County, WV",
  "54093": "Tucker County, WV",
  "54095": "Tyler County, WV",
  "54097": "Upshur County, WV",
  "54099": "Wayne County, WV",
  "54101": "Webster County, WV",
  "54103": "Wetzel County, WV",
  "54105": "Wirt County, WV",
  "54107": "Wood County, WV",
  "54109": "Wyoming County, WV",
  "55001": "Adams County, WI",
  "55003": "Ashland County, WI",
  "55005": "Barron County, WI",
  "55007": "Bayfield County, WI",
  "55009": "Brown County, WI",
  "55011": "Buffalo County, WI",
  "55013": "Burnett County, WI",
  "55015": "Calumet County, WI",
  "55017": "Chippewa County, WI",
  "55019": "Clark County, WI",
  "55021": "Columbia County, WI",
  "55023": "Crawford County, WI",
  "55025": "Dane County, WI",
  "55027": "Dodge County, WI",
  "55029": "Door County, WI",
  "55031": "Douglas County, WI",
  "55033": "Dunn County, WI",
  "55035": "Eau Claire County, WI",
  "55037": "Florence County, WI",
  "55039": "Fond du Lac County, WI",
  "55041": "Forest County, WI",
  "55043": "Grant County, WI",
  "55045": "Green County, WI",
  "55047": "Green Lake County, WI",
  "55049": "Iowa County, WI",
  "55051": "Iron County, WI",
  "55053": "Jackson County, WI",
  "55055": "Jefferson County, WI",
  "55057": "Juneau County, WI",
  "55059": "Kenosha County, WI",
  "55061": "Kewaunee County, WI",
  "55063": "La Crosse County, WI",
  "55065": "Lafayette County, WI",
  "55067": "Langlade County, WI",
  "55069": "Lincoln County, WI",
  "55071": "Manitowoc County, WI",
  "55073": "Marathon County, WI",
  "55075": "Marinette County, WI",
  "55077": "Marquette County, WI",
  "55078": "Menominee County, WI",
  "55079": "Milwaukee County, WI",
  "55081": "Monroe County, WI",
  "55083": "Oconto County, WI",
  "55085": "Oneida County, WI",
  "55087": "Outagamie County, WI",
  "55089": "Ozaukee County, WI",
  "55091": "Pepin County, WI",
  "55093": "Pierce County, WI",
  "55095": "Polk County, WI",
  "55097": "Portage County, WI",
  "55099": "Price County, WI",
  "55101": "Racine County, WI",
  "55103": "Richland County, WI",
  "55105": "Rock County, WI",
  "55107": "Rusk County, WI",
  "55109": "St. Croix County, WI",
  "55111": "Sauk County, WI",
  "55113": "Sawyer County, WI",
  "55115": "Shawano County, WI",
  "55117": "Sheboygan County, WI",
  "55119": "Taylor County, WI",
  "55121": "Trempealeau County, WI",
  "55123": "Vernon County, WI",
  "55125": "Vilas County, WI",
  "55127": "Walworth County, WI",
  "55129": "Washburn County, WI",
  "55131": "Washington County, WI",
  "55133": "Waukesha County, WI",
  "55135": "Waupaca County, WI",
  "55137": "Waushara County, WI",
  "55139": "Winnebago County, WI",
  "55141": "Wood County, WI",
  "56001": "Albany County, WY",
  "56003": "Big Horn County, WY",
  "56005": "Campbell County, WY",
  "56007": "Carbon County, WY",
  "56009": "Converse County, WY",
  "56011": "Crook County, WY",
  "56013": "Fremont County, WY",
  "56015": "Goshen County, WY",
  "56017": "Hot Springs County, WY",
  "56019": "Johnson County, WY",
  "56021": "Laramie County, WY",
  "56023": "Lincoln County, WY",
  "56025": "Natrona County, WY",
  "56027": "Niobrara County, WY",
  "56029": "Park County, WY",
  "56031": "Platte County, WY",
  "56033": "Sheridan County, WY",
  "56035": "Sublette County, WY",
  "56037": "Sweetwater County, WY",
  "56039": "Teton County, WY",
  "56041": "Uinta County, WY",
  "56043": "Washakie County, WY",
  "56045": "Weston County, WY",
  "60010": "Eastern, AS",
  "60020": "Manu'a, AS",
  "60050": "Western, AS",
  "66010": "Guam, GU",
  "69085": "Northern Islands, MP",
  "69100": "Rota, MP",
  "69110": "Saipan, MP",
  "69120": "Tinian, MP",
  "72001": "Adjuntas, PR",
  "72003": "Aguada, PR",
  "72005": "Aguadilla, PR",
  "72007": "Aguas Buenas, PR",
  "72009": "Aibonito, PR",
  "72011": "Añasco, PR",
  "72013": "Arecibo, PR",
  "72015": "Arroyo, PR",
  "72017": "Barceloneta, PR",
  "72019": "Barranquitas, PR",
  "72021": "Bayamón, PR",
  "72023": "Cabo Rojo, PR",
  "72025": "Caguas, PR",
  "72027": "Camuy, PR",
  "72029": "Canóvanas, PR",
  "72031": "Carolina, PR",
  "72033": "Cataño, PR",
  "72035": "Cayey, PR",
  "72037": "Ceiba, PR",
  "72039": "Ciales, PR",
  "72041": "Cidra, PR",
  "72043": "Coamo, PR",
  "72045": "Comerío, PR",
  "72047": "Corozal, PR",
  "72049": "Culebra, PR",
  "72051": "Dorado, PR",
  "72053": "Fajardo, PR",
  "72054": "Florida, PR",
  "72055": "Guánica, PR",
  "72057": "Guayama, PR",
  "72059": "Guayanilla, PR",
  "72061": "Guaynabo, PR",
  "72063": "Gurabo, PR",
  "72065": "Hatillo, PR",
  "72067": "Hormigueros, PR",
  "72069": "Humacao, PR",
  "72071": "Isabela, PR",
  "72073": "Jayuya, PR",
  "72075": "Juana Díaz, PR",
  "72077": "Juncos, PR",
  "72079": "Lajas, PR",
  "72081": "Lares, PR",
  "72083": "Las Marías, PR",
  "72085": "Las Piedras, PR",
  "72087": "Loíza, PR",
  "72089": "Luquillo, PR",
  "72091": "Manatí, PR",
  "72093": "Maricao, PR",
  "72095": "Maunabo, PR",
  "72097": "Mayagüez, PR",
  "72099": "Moca, PR",
  "72101": "Morovis, PR",
  "72103": "Naguabo, PR",
  "72105": "Naranjito, PR",
  "72107": "Orocovis, PR",
  "72109": "Patillas, PR",
  "72111": "Peñuelas, PR",
  "72113": "Ponce, PR",
  "72115": "Quebradillas, PR",
  "72117": "Rincón, PR",
  "72119": "Río Grande, PR",
  "72121": "Sabana Grande, PR",
  "72123": "Salinas, PR",
  "72125": "San Germán, PR",
  "72127": "San Juan, PR",
  "72129": "San Lorenzo, PR",
  "72131": "San Sebastián, PR",
  "72133": "Santa Isabel, PR",
  "72135": "Toa Alta, PR",
  "72137": "Toa Baja, PR",
  "72139": "Trujillo Alto, PR",
  "72141": "Utuado, PR",
  "72143": "Vega Alta, PR",
  "72145": "Vega Baja, PR",
  "72147": "Vieques, PR",
  "72149": "Villalba, PR",
  "72151": "Yabucoa, PR",
  "72153": "Yauco, PR",
  "78010": "St. Croix, VI",
  "78020": "St. John, VI",
  "78030": "St. Thomas, VI",
  "08001": "Adams County, CO",
  "06001": "Alameda County, CA",
  "08003": "Alamosa County, CO",
  "02013": "Aleutians East, AK",
  "02016": "Aleutians West, AK",
  "06003": "Alpine County, CA",
  "06005": "Amador County, CA",
  "02020": "Anchorage, AK",
  "04001": "Apache County, AZ",
  "08005": "Arapahoe County, CO",
  "08007": "Archuleta County, CO",
  "05001": "Arkansas County, AR",
  "05003": "Ashley County, AR",
  "01001": "Autauga County, AL",
  "08009": "Baca County, CO",
  "01003": "Baldwin County, AL",
  "01005": "Barbour County, AL",
  "05005": "Baxter County, AR",
  "08011": "Bent County, CO",
  "05007": "Benton County, AR",
  "02050": "Bethel, AK",
  "01007": "Bibb County, AL",
  "01009": "Blount County, AL",
  "05009": "Boone County, AR",
  "08013": "Boulder County, CO",
  "05011": "Bradley County, AR",
  "02060": "Bristol Bay, AK",
  "08014": "Broomfield County, CO",
  "01011": "Bullock County, AL",
  "01013": "Butler County, AL",
  "06007": "Butte County, CA",
  "06009": "Calaveras County, CA",
  "01015": "Calhoun County, AL",
  "05013": "Calhoun County, AR",
  "05015": "Carroll County, AR",
  "08015": "Chaffee County, CO",
  "01017": "Chambers County, AL",
  "01019": "Cherokee County, AL",
  "08017": "Cheyenne County, CO",
  "05017": "Chicot County, AR",
  "01021": "Chilton County, AL",
  "01023": "Choctaw County, AL",
  "02063": "Chugach, AK",
  "05019": "Clark County, AR",
  "01025": "Clarke County, AL",
  "01027": "Clay County, AL",
  "05021": "Clay County, AR",
  "08019": "Clear Creek County, CO",
  "01029": "Cleburne County, AL",
  "05023": "Cleburne County, AR",
  "05025": "Cleveland County, AR",
  "04003": "Cochise County, AZ",
  "04005": "Coconino County, AZ",
  "01031": "Coffee County, AL",
  "01033": "Colbert County, AL",
  "05027": "Columbia County, AR",
  "06011": "Colusa County, CA",
  "01035": "Conecuh County, AL",
  "08021": "Conejos County, CO",
  "06013": "Contra Costa County, CA",
  "05029": "Conway County, AR",
  "01037": "Coosa County, AL",
  "02066": "Copper River, AK",
  "08023": "Costilla County, CO",
  "01039": "Covington County, AL",
  "05031": "Craighead County, AR",
  "05033": "Crawford County, AR",
  "01041": "Crenshaw County, AL",
  "05035": "Crittenden County, AR",
  "05037": "Cross County, AR",
  "08025": "Crowley County, CO",
  "01043": "Cullman County, AL",
  "08027": "Custer County, CO",
  "01045": "Dale County, AL",
  "01047": "Dallas County, AL",
  "05039": "Dallas County, AR",
  "01049": "DeKalb County, AL",
  "06015": "Del Norte County, CA",
  "08029": "Delta County, CO",
  "02068": "Denali, AK",
  "08031": "Denver County, CO",
  "05041": "Desha County, AR",
  "02070": "Dillingham, AK",
  "08033": "Dolores County, CO",
  "08035": "Douglas County, CO",
  "05043": "Drew County, AR",
  "08037": "Eagle County, CO",
  "06017": "El Dorado County, CA",
  "08041": "El Paso County, CO",
  "08039": "Elbert County, CO",
  "01051": "Elmore County, AL",
  "01053": "Escambia County, AL",
  "01055": "Etowah County, AL",
  "02090": "Fairbanks North Star, AK",
  "09001": "Fairfield County, CT",
  "05045": "Faulkner County, AR",
  "01057": "Fayette County, AL",
  "01059": "Franklin County, AL",
  "05047": "Franklin County, AR",
  "08043": "Fremont County, CO",
  "06019": "Fresno County, CA",
  "05049": "Fulton County, AR",
  "08045": "Garfield County, CO",
  "05051": "Garland County, AR",
  "01061": "Geneva County, AL",
  "04007": "Gila County, AZ",
  "08047": "Gilpin County, CO",
  "06021": "Glenn County, CA",
  "04009": "Graham County, AZ",
  "08049": "Grand County, CO",
  "05053": "Grant County, AR",
  "01063": "Greene County, AL",
  "05055": "Greene County, AR",
  "04011": "Greenlee County, AZ",
  "08051": "Gunnison County, CO",
  "02100": "Haines, AK",
  "01065": "Hale County, AL",
  "09003": "Hartford County, CT",
  "05057": "Hempstead County, AR",
  "01067": "Henry County, AL",
  "08053": "Hinsdale County, CO",
  "02105": "Hoonah-Angoon, AK",
  "05059": "Hot Spring County, AR",
  "01069": "Houston County, AL",
  "05061": "Howard County, AR",
  "08055": "Huerfano County, CO",
  "06023": "Humboldt County, CA",
  "06025": "Imperial County, CA",
  "05063": "Independence County, AR",
  "06027": "Inyo County, CA",
  "05065": "Izard County, AR",
  "01071": "Jackson County, AL",
  "05067": "Jackson County, AR",
  "08057": "Jackson County, CO",
  "01073": "Jefferson County, AL",
  "05069": "Jefferson County, AR",
  "08059": "Jefferson County, CO",
  "05071": "Johnson County, AR",
  "02110": "Juneau, AK",
  "02122": "Kenai Peninsula, AK",
  "06029": "Kern County, CA",
  "02130": "Ketchikan Gateway, AK",
  "06031": "Kings County, CA",
  "08061": "Kiowa County, CO",
  "08063": "Kit Carson County, CO",
  "02150": "Kodiak Island, AK",
  "02158": "Kusilvak, AK",
  "04012": "La Paz County, AZ",
  "08067": "La Plata County, CO",
  "05073": "Lafayette County, AR",
  "02164": "Lake and Peninsula, AK",
  "06033": "Lake County, CA",
  "08065": "Lake County, CO",
  "01075": "Lamar County, AL",
  "08069": "Larimer County, CO",
  "08071": "Las Animas County, CO",
  "06035": "Lassen County, CA",
  "01077": "Lauderdale County, AL",
  "01079": "Lawrence County, AL",
  "05075": "Lawrence County, AR",
  "01081": "Lee County, AL",
  "05077": "Lee County, AR",
  "01083": "Limestone County, AL",
  "05079": "Lincoln County, AR",
  "08073": "Lincoln County, CO",
  "09005": "Litchfield County, CT",
  "05081": "Little River County, AR",
  "05083": "Logan County, AR",
  "08075": "Logan County, CO",
  "05085": "Lonoke County, AR",
  "06037": "Los Angeles County, CA",
  "01085": "Lowndes County, AL",
  "01087": "Macon County, AL",
  "06039": "Madera County, CA",
  "01089": "Madison County, AL",
  "05087": "Madison County, AR",
  "01091": "Marengo County, AL",
  "04013": "Maricopa County, AZ",
  "06041": "Marin County, CA",
  "01093": "Marion County, AL",
  "05089": "Marion County, AR",
  "06043": "Mariposa County, CA",
  "01095": "Marshall County, AL",
  "02170": "Matanuska-Susitna, AK",
  "06045": "Mendocino County, CA",
  "06047": "Merced County, CA",
  "08077": "Mesa County, CO",
  "09007": "Middlesex County, CT",
  "05091": "Miller County, AR",
  "08079": "Mineral County, CO",
  "05093": "Mississippi County, AR",
  "01097": "Mobile County, AL",
  "06049": "Modoc County, CA",
  "08081": "Moffat County, CO",
  "04015": "Mohave County, AZ",
  "06051": "Mono County, CA",
  "01099": "Monroe County, AL",
  "05095": "Monroe County, AR",
  "06053": "Monterey County, CA",
  "08083": "Montezuma County, CO",
  "01101": "Montgomery County, AL",
  "05097": "Montgomery County, AR",
  "08085": "Montrose County, CO",
  "01103": "Morgan County, AL",
  "08087": "Morgan County, CO",
  "06055": "Napa County, CA",
  "04017": "Navajo County, AZ",
  "05099": "Nevada County, AR",
  "06057": "Nevada County, CA",
  "09009": "New Haven County, CT",
  "09011": "New London County, CT",
  "05101": "Newton County, AR",
  "02180": "Nome, AK",
  "02185": "North Slope, AK",
  "02188": "Northwest Arctic, AK",
  "06059": "Orange County, CA",
  "08089": "Otero County, CO",
  "05103": "Ouachita County, AR",
  "08091": "Ouray County, CO",
  "08093": "Park County, CO",
  "01105": "Perry County, AL",
  "05105": "Perry County, AR",
  "02195": "Petersburg, AK",
  "05107": "Phillips County, AR",
  "08095": "Phillips County, CO",
  "01107": "Pickens County, AL",
  "01109": "Pike County, AL",
  "05109": "Pike County, AR",
  "04019": "Pima County, AZ",
  "04021": "Pinal County, AZ",
  "08097": "Pitkin County, CO",
  "06061": "Placer County, CA",
  "06063": "Plumas County, CA",
  "05111": "Poinsett County, AR",
  "05113": "Polk County, AR",
  "05115": "Pope County, AR",
  "05117": "Prairie County, AR",
  "02198": "Prince of Wales-Hyder, AK",
  "08099": "Prowers County, CO",
  "08101": "Pueblo County, CO",
  "05119": "Pulaski County, AR",
  "01111": "Randolph County, AL",
  "05121": "Randolph County, AR",
  "08103": "Rio Blanco County, CO",
  "08105": "Rio Grande County, CO",
  "06065": "Riverside County, CA",
  "08107": "Routt County, CO",
  "01113": "Russell County, AL",
  "06067": "Sacramento County, CA",
  "08109": "Saguache County, CO",
  "05125": "Saline County, AR",
  "06069": "San Benito County, CA",
  "06071": "San Bernardino County, CA",
  "06073": "San Diego County, CA",
  "06075": "San Francisco County, CA",
  "06077": "San Joaquin County, CA",
  "08111": "San Juan County, CO",
  "06079": "San Luis Obispo County, CA",
  "06081": "San Mateo County, CA",
  "08113": "San Miguel County, CO",
  "06083": "Santa Barbara County, CA",
  "06085": "Santa Clara County, CA",
  "04023": "Santa Cruz County, AZ",
  "06087": "Santa Cruz County, CA",
  "05127": "Scott County, AR",
  "05129": "Searcy County, AR",
  "05131": "Sebastian County, AR",
  "08115": "Sedgwick County, CO",
  "05133": "Sevier County, AR",
  "05135": "Sharp County, AR",
  "06089": "Shasta County, CA",
  "01117": "Shelby County, AL",
  "06091": "Sierra County, CA",
  "06093": "Siskiyou County, CA",
  "02220": "Sitka, AK",
  "02230": "Skagway, AK",
  "06095": "Solano County, CA",
  "06097": "Sonoma County, CA",
  "02240": "Southeast Fairbanks, AK",
  "01115": "St. Clair County, AL",
  "05123": "St. Francis County, AR",
  "06099": "Stanislaus County, CA",
  "05137": "Stone County, AR",
  "08117": "Summit County, CO",
  "01119": "Sumter County, AL",
  "06101": "Sutter County, CA",
  "01121": "Talladega County, AL",
  "01123": "Tallapoosa County, AL",
  "06103": "Tehama County, CA",
  "08119": "Teller County, CO",
  "09013": "Tolland County, CT",
  "06105": "Trinity County, CA",
  "06107": "Tulare County, CA",
  "06109": "Tuolumne County, CA",
  "01125": "Tuscaloosa County, AL",
  "05139": "Union County, AR",
  "05141": "Van Buren County, AR",
  "06111": "Ventura County, CA",
  "01127": "Walker County, AL",
  "01129": "Washington County, AL",
  "05143": "Washington County, AR",
  "08121": "Washington County, CO",
  "08123": "Weld County, CO",
  "05145": "White County, AR",
  "01131": "Wilcox County, AL",
  "09015": "Windham County, CT",
  "01133": "Winston County, AL",
  "05147": "Woodruff County, AR",
  "02275": "Wrangell, AK",
  "02282": "Yakutat, AK",
  "04025": "Yavapai County, AZ",
  "05149": "Yell County, AR",
  "06113": "Yolo County, CA",
  "06115": "Yuba County, CA",
  "02290": "Yukon-Koyukuk, AK",
  "04027": "Yuma County, AZ",
  "08125": "Yuma County, CO"
};
// ../../src/places/generated/neighbors.json
var neighbors_default = {
  AZ: ["CA", "NM", "NV", "UT"],
  LA: ["AR", "MS", "TX"],
  ID: ["MT", "NV", "OR", "UT", "WA", "WY"],
  MN: ["IA", "ND", "SD", "WI"],
  ND: ["MN", "MT", "SD"],
  SD: ["IA", "MN", "MT", "ND", "NE", "WY"],
  NY: ["CT", "MA", "NJ", "PA", "VT"],
  AK: [],
  GA: ["AL", "FL", "NC", "SC", "TN"],
  IN: ["IL", "KY", "MI", "OH"],
  MI: ["IN", "OH", "WI"],
  MS: ["AL", "AR", "LA", "TN"],
  OH: ["IN", "KY", "MI", "PA", "WV"],
  TX: ["AR", "LA", "NM", "OK"],
  PR: [],
  NE: ["CO", "IA", "KS", "MO", "SD", "WY"],
  CO: ["KS", "NE", "NM", "OK", "UT", "WY"],
  MD: ["DC", "DE", "PA", "VA", "WV"],
  KS: ["CO", "MO", "NE", "OK"],
  IL: ["IA", "IN", "KY", "MO", "WI"],
  WI: ["IA", "IL", "MI", "MN"],
  CA: ["AZ", "NV", "OR"],
  IA: ["IL", "MN", "MO", "NE", "SD", "WI"],
  PA: ["DE", "MD", "NJ", "NY", "OH", "WV"],
  MT: ["ID", "ND", "SD", "WY"],
  MO: ["AR", "IA", "IL", "KS", "KY", "NE", "OK", "TN"],
  FL: ["AL", "GA"],
  KY: ["IL", "IN", "MO", "OH", "TN", "VA", "WV"],
  ME: ["NH"],
  UT: ["AZ", "CO", "ID", "NV", "WY"],
  OK: ["AR", "CO", "KS", "MO", "NM", "TX"],
  TN: ["AL", "AR", "GA", "KY", "MO", "MS", "NC", "VA"],
  OR: ["CA", "ID", "NV", "WA"],
  WV: ["KY", "MD", "OH", "PA", "VA"],
  AR: ["LA", "MO", "MS", "OK", "TN", "TX"],
  WA: ["ID", "OR"],
  NC: ["GA", "SC", "TN", "VA"],
  VA: ["DC", "KY", "MD", "NC", "TN", "WV"],
  WY: ["CO", "ID", "MT", "NE", "SD", "UT"],
  AL: ["FL", "GA", "MS", "TN"],
  SC: ["GA", "NC"],
  NM: ["AZ", "CO", "OK", "TX"],
  NH: ["MA", "ME", "VT"],
  AS: [],
  VT: ["MA", "NH", "NY"],
  NV: ["AZ", "CA", "ID", "OR", "UT"],
  HI: [],
  MA: ["CT", "NH", "NY", "RI", "VT"],
  VI: [],
  RI: ["CT", "MA"],
  NJ: ["DE", "NY", "PA"],
  DE: ["MD", "NJ", "PA"],
  CT: ["MA", "NY", "RI"],
  MP: [],
  GU: [],
  DC: ["MD", "VA"]
};

// ../../src/places/counties.ts
var counties = new Map(Object.entries(counties_default).map(([county, name]) => [county, { county, name, state: name.slice(-2) }]));
var replacements = {
  "02232": ["02105", "02230"],
  "02261": ["02063", "02066"],
  "02270": ["02158"],
  "46113": ["46102"],
  "51515": ["51019"],
  "09110": ["09003", "09013"],
  "09120": ["09001"],
  "09130": ["09007", "09011"],
  "09140": ["09009", "09005", "09003", "09001"],
  "09150": ["09015", "09013", "09011"],
  "09160": ["09005", "09003"],
  "09170": ["09009"],
  "09180": ["09011", "09015"],
  "09190": ["09001", "09005"]
};
function toCounties(code) {
  return (replacements[code] ?? [code]).flatMap((each) => counties.get(each) ?? []);
}
var statesByFips = new Map([...counties.values()].map(({ county, state }) => [county.slice(0, 2), state]));
var stateOfCounty = (county) => statesByFips.get(county.slice(0, 2));
var neighboringStates = neighbors_default;
var listNearStates = (state) => [state, ...neighboringStates[state] ?? []];
var fipsOfState = (state) => [...statesByFips].find(([, each]) => each === state)?.[0];

// ../../src/places/zip-codes.ts
var listZipCodes = (city) => city.slice(city.lastIndexOf("\t") + 1).split(" ");

class ZipCodes {
  #lines;
  #positions = new Uint32Array(1e5);
  #countySizes;
  constructor({ cities, countySizes }) {
    this.#lines = `
${cities.join(`
`)}
`;
    this.#countySizes = countySizes;
    let position = 1;
    for (const city of cities) {
      for (const zipCode of listZipCodes(city))
        this.#positions[Number(zipCode)] = position;
      position += city.length + 1;
    }
  }
  findCity(zipCode) {
    const position = this.#positions[Number(zipCode)];
    return position ? this.#readCity(position) : undefined;
  }
  findNear(zipCode) {
    const first = Number(zipCode.slice(0, 3)) * 100;
    const position = this.#positions[Number(zipCode)] || this.#positions.subarray(first, first + 100).find(Boolean);
    return position ? this.#readCity(position).counties : [];
  }
  *findCities(key) {
    const wanted = `
${key}`;
    for (let at = this.#lines.indexOf(wanted);at >= 0; at = this.#lines.indexOf(wanted, at + 1)) {
      yield this.#readCity(at + 1);
    }
  }
  countIn(county) {
    return this.#countySizes[county] ?? 0;
  }
  #readCity(position) {
    const line = this.#lines.slice(position, this.#lines.indexOf(`
`, position));
    const [key = "", name = "", county = ""] = line.split("\t");
    return { key, name, counties: toCounties(county), size: listZipCodes(line).length };
  }
}

// ../../src/lib/group-by.ts
function groupBy(items, toKey) {
  const groups = new Map;
  for (const item of items) {
    const key = toKey(item);
    const group = groups.get(key);
    if (group === undefined)
      groups.set(key, [item]);
    else
      group.push(item);
  }
  return groups;
}

// ../../src/plan/id.ts
var toObjectId = (org, id, planYear) => `${org}:${id}:${planYear}`;
function parseObjectId(objectId) {
  const [, org, id, planYear] = /^([^:]+):(.+):(\d{4})$/.exec(objectId) ?? [];
  return org === undefined || id === undefined ? undefined : { org, id, planYear: Number(planYear) };
}
var variantLabels = {
  "00": "Off-exchange",
  "01": "On-exchange",
  "02": "Zero cost sharing (American Indians and Alaska Natives)",
  "03": "Limited cost sharing (American Indians and Alaska Natives)",
  "04": "Silver 73",
  "05": "Silver 87",
  "06": "Silver 94"
};
var isVariant = (text) => text !== undefined && Object.hasOwn(variantLabels, text);
function splitVariant(hiosPlanId) {
  const variant = hiosPlanId.at(-3) === "-" ? hiosPlanId.slice(-2) : undefined;
  return isVariant(variant) ? { standardId: hiosPlanId.slice(0, -3), variant } : { standardId: hiosPlanId, variant: undefined };
}
function withoutVariant(objectId) {
  const parts = parseObjectId(objectId);
  return parts === undefined ? objectId : toObjectId(parts.org, splitVariant(parts.id).standardId, parts.planYear);
}
function nameIssuer({
  issuer,
  attributes = {}
}) {
  const [hiosId] = /^\d{5}(?=[A-Z]{2})/.exec(attributes["hiosPlanId"] ?? "") ?? [];
  return issuer ?? (hiosId && `Insurer ${hiosId}`);
}
function findVariant({ attributes = {} }) {
  const { variant, hiosPlanId = "" } = attributes;
  return isVariant(variant) ? variant : splitVariant(hiosPlanId).variant;
}

// ../../src/plan/crosswalk.ts
var toCrosswalk = (rows = []) => groupBy(rows, ({ from }) => from);
function toPlanId({ objectId, kind }) {
  return kind.variant === undefined ? parseObjectId(objectId)?.id ?? objectId : kind.standardId;
}
function findSuccessor(crosswalk, planId, { county, zipCode }) {
  const inCounty = (crosswalk.get(planId) ?? []).filter(({ counties }) => counties?.includes(county) ?? true);
  const forParts = inCounty.filter(({ zipCodes }) => zipCodes !== undefined);
  const forAll = inCounty.filter(({ zipCodes }) => zipCodes === undefined);
  const forCounty = forAll.filter(({ counties }) => counties !== undefined);
  const elsewhere = forCounty.length > 0 ? forCounty : forAll;
  if (zipCode === undefined && forParts.length > 0) {
    const rows = [...forParts, ...elsewhere.length > 0 ? elsewhere : [{ from: planId, to: planId }]];
    return new Set(rows.map(({ to }) => to)).size > 1 ? { kind: "needs-zip-code" } : choose(planId, rows);
  }
  const forZipCode = forParts.filter(({ zipCodes }) => zipCodes?.some((each) => each === zipCode));
  return choose(planId, forZipCode.length > 0 ? forZipCode : elsewhere);
}
function choose(planId, rows) {
  if (rows.length === 0)
    return { kind: "plan", planId };
  const moves = rows.filter(({ to }) => to !== undefined);
  const [first] = moves;
  const ageOffPlanId = rows.find(({ ageOffTo }) => ageOffTo !== undefined)?.ageOffTo;
  if (first?.to === undefined)
    return { kind: "ended", ageOffPlanId };
  if (moves.some(({ to }) => to !== first.to))
    return { kind: "ambiguous" };
  return { kind: "plan", planId: first.to, ageOffPlanId };
}

// ../../src/plan/declaration.ts
function checkAgainst(groups, planYear, isSoldElsewhere) {
  const objectIds = new Set(groups.flatMap((group) => group.objectIds));
  const markets = new WeakMap;
  function compare(county, cards) {
    const inCounty = groups.filter(({ counties }) => counties?.includes(county) ?? true);
    if (inCounty.length === 0)
      return;
    const present = new Set(cards.map(({ plan }) => plan.objectId));
    const missing = { silver: [], dental: [] };
    for (const group of inCounty) {
      for (const id of group.objectIds) {
        if (present.has(id) || group.counties === undefined && isSoldElsewhere(id, county))
          continue;
        missing[group.kind].push(id);
      }
    }
    return { objectIds, missing };
  }
  return (county, cards) => {
    const market = markets.get(cards) ?? { county, planYear, cards, declared: compare(county, cards) };
    markets.set(cards, market);
    return market;
  };
}

// ../../src/plan/household.ts
var familyTiers = [
  "adult",
  "adultAndOneChild",
  "adultAndTwoChildren",
  "adultAndThreeOrMoreChildren",
  "couple",
  "coupleAndOneChild",
  "coupleAndTwoChildren",
  "coupleAndThreeOrMoreChildren"
];
var adultAge = 21;
var independentAge = 26;
var maxPayingChildren = 3;
var tiersPerAdultCount = 4;
function toHousehold(people, market = "individual") {
  const oldestFirst = people.toSorted((a, b) => b.age - a.age);
  const oldestAge = oldestFirst[0]?.age ?? 0;
  const isGroup = market === "small-group";
  const hasOnlyChildren = oldestAge < adultAge && !isGroup;
  const heads = findHeads(oldestFirst);
  const isFamily = people.some(isSelf) && people.some(({ relationship }) => relationship === "dependent");
  const areHeadsAdults = isGroup || isFamily || people.some(({ relationship }) => relationship === "spouse");
  const isChild = (person) => person.age < adultAge && !(areHeadsAdults && heads.includes(person));
  const children = oldestFirst.filter(isChild).slice(0, maxPayingChildren);
  const payers = [...oldestFirst.filter((each) => !isChild(each)), ...children];
  const singles = oldestFirst.filter((each) => each.age >= independentAge && !heads.includes(each)).length;
  const dependents = payers.length - heads.length - singles;
  const tier = familyTiers[(heads.length - 1) * tiersPerAdultCount + Math.min(dependents, tiersPerAdultCount - 1)];
  return { size: people.length, payers, tier: tier ?? "adult", singles, oldestAge, hasOnlyChildren };
}
var toTobaccoFreeHousehold = (people) => toHousehold(people.map(({ age, relationship }) => ({ age, relationship })));
var isSelf = ({ relationship }) => relationship === "self";
function findHeads(oldestFirst) {
  const stated = oldestFirst.filter((each) => isSelf(each) || each.relationship === "spouse");
  const adults = oldestFirst.filter(({ age, relationship }) => relationship === undefined && age >= adultAge);
  const heads = [...stated, ...adults].slice(0, 2);
  if (heads.length > 0)
    return heads;
  const young = oldestFirst.filter(({ age }) => age < independentAge);
  return (young.length > 0 ? young : oldestFirst).slice(0, 1);
}

// ../../src/plan/money.ts
var toCents = (dollars) => Math.round(dollars * 100);
var fromCents = (cents) => cents / 100;
var divideRounded = (dividend, divisor) => Math.floor((2 * dividend + divisor) / (2 * divisor));
var tolerance = 0.000001;
var takeShare = (cents, share) => Math.round(cents * share + tolerance);

// ../../src/plan/premium.ts
var ageBands = [0, ...Array.from({ length: 50 }, (_, index) => index + 15)];
var toBandIndex = (age) => Math.max(0, Math.min(age, 64) - 14);
var noRate = -1;
var unknownRate = -2;
function toRates(premiums = []) {
  const starts = new Map;
  for (const { ratingArea, validFrom = "" } of premiums) {
    const start = starts.get(ratingArea);
    if (start === undefined || validFrom < start)
      starts.set(ratingArea, validFrom);
  }
  return premiums.map((premium) => ({
    ratingArea: premium.ratingArea,
    counties: premium.counties ?? [],
    zipCodes: premium.zipCodes,
    validFrom: premium.validFrom,
    validTo: premium.validTo,
    isFirst: (premium.validFrom ?? "") === starts.get(premium.ratingArea),
    byAge: packRates(listBandRates(premium.prices, premium.unknownAges)),
    tobaccoByAge: packRates(listBandRates(premium.tobaccoPrices, premium.unknownTobaccoAges)),
    byTier: Object.keys(premium.familyPrices ?? {}).length > 0 ? premium.familyPrices : undefined,
    lastAge: premium.lastAge
  }));
}
function listBandRates(prices = {}, unknownAges = []) {
  const rates = [];
  for (const age of ageBands)
    rates.push(prices[age] ?? rates.at(-1) ?? "none");
  for (const age of unknownAges)
    rates[toBandIndex(age)] = "unknown";
  return rates;
}
function packRates(rates) {
  if (rates.every((rate) => rate === "none"))
    return;
  return new Int32Array(rates.map(packRate));
}
function packRate(rate) {
  if (typeof rate === "number")
    return toCents(rate);
  return rate === "none" ? noRate : unknownRate;
}
var coversPartOf = ({ zipCodes }, county) => zipCodes?.[county] !== undefined;
function isValidOn({ validFrom, validTo }, day) {
  return (validFrom === undefined || validFrom <= day) && (validTo === undefined || day <= validTo);
}
function coversAddress(rates, { county, zipCode }) {
  if (rates.counties.includes(county))
    return true;
  return zipCode !== undefined && (rates.zipCodes?.[county]?.some((start) => zipCode.startsWith(start)) ?? false);
}
function appliesAt(rates, place) {
  const isCurrent = place.day === undefined ? rates.isFirst : isValidOn(rates, place.day);
  return isCurrent && coversAddress(rates, place);
}
function monthlyPremium(planRates, place, household) {
  let result = "not-sold";
  for (const rates of planRates) {
    if (!appliesAt(rates, place))
      continue;
    const premium = priceHousehold(rates, household);
    if (premium === "unknown-rate")
      return premium;
    if (typeof premium === "number")
      result = typeof result === "number" ? Math.max(result, premium) : premium;
    else if (result === "not-sold")
      result = premium;
  }
  return result;
}
function priceHousehold(rates, household) {
  if (rates.byTier === undefined)
    return priceByAge(rates, household);
  const byTier = priceByTier(rates, household);
  if (rates.byAge === undefined)
    return byTier;
  const byAge = priceByAge(rates, household);
  if (household.hasOnlyChildren)
    return byAge === "not-sold" ? byTier : byAge;
  if (typeof byTier === "number" || byAge === "not-sold")
    return byTier;
  return hasAdultRates(rates.byAge) ? byAge : byTier;
}
function hasAdultRates(byAge) {
  const first = toBandIndex(adultAge);
  return byAge.subarray(first).some((rate) => rate !== byAge[first - 1]);
}
function priceByTier({ byTier, byAge, lastAge }, { tier, singles, oldestAge }) {
  const limitsTiers = lastAge !== undefined && (byAge === undefined || lastAge >= adultAge);
  if (limitsTiers && oldestAge > lastAge)
    return "not-sold";
  const price = byTier?.[tier];
  const single = singles === 0 ? 0 : byTier?.adult;
  if (price === undefined || single === undefined)
    return "no-family-tier";
  return toCents(price) + singles * toCents(single);
}
function priceByAge({ byAge, tobaccoByAge, lastAge }, { payers, oldestAge }) {
  if (lastAge !== undefined && oldestAge > lastAge)
    return "not-sold";
  if (byAge === undefined)
    return "unknown-rate";
  let sum = 0;
  let isKnown = true;
  for (const { age, usesTobacco } of payers) {
    const band = toBandIndex(age);
    const usual = byAge[band] ?? noRate;
    if (usual === noRate)
      return "not-sold";
    const tobacco = usesTobacco ? tobaccoByAge?.[band] ?? noRate : noRate;
    if (usual === unknownRate || tobacco === unknownRate)
      isKnown = false;
    sum += tobacco === noRate ? usual : tobacco;
  }
  return isKnown ? sum : "unknown-rate";
}

// ../../src/plan/kind.ts
var isYes = (text = "") => /^(yes|y|true)$/i.test(text);
var toMetal = (metalLevel) => metalLevel.toLowerCase().replace(/^expanded /, "");
var hiosVariantId = /^\d{5}[A-Z]{2}\d{7}-\d\d$/;
function findKind(plan) {
  const { objectId, market = "Individual", metalLevel, attributes = {} } = plan;
  const metal = metalLevel === undefined ? undefined : toMetal(metalLevel);
  const id = parseObjectId(objectId)?.id ?? attributes["hiosPlanId"] ?? objectId;
  const variant = findVariant(plan) ?? (hiosVariantId.test(id) ? splitVariant(id).variant : undefined);
  return {
    market: /individual/i.test(market) ? "individual" : /small|shop/i.test(market) ? "small-group" : "other",
    isDental: isYes(attributes["dentalOnly"]) || metal === "high" || metal === "low" || metal === "dental",
    metal,
    variant,
    standardId: variant === undefined ? objectId : splitVariant(id).standardId
  };
}
function countsTowardBenchmark({ market, isDental, metal, variant = "01" }) {
  return market === "individual" && variant === "01" && (isDental || metal === "silver");
}

// ../../src/plan/rate-card.ts
var childDental = ["dental-checkup-child", "basic-dental-child", "major-dental-child"];
var adultDental = ["routine-dental-adult", "basic-dental-adult", "major-dental-adult"];
function toPlanCard(plan) {
  const { _org, objectId, objectType, copay, otherTiers, ...limits } = plan.planCostShares;
  const { fictional, hsaEligible, referralRequired, designType = "" } = plan.attributes ?? {};
  const { benefits, benefitBytes } = toBenefits(plan.benefits ?? []);
  const isCovered = (code) => benefits[code]?.covered === true;
  const rates = toRates(plan.premiums);
  const texts = [plan.objectId, plan.planName, plan.issuer, plan.documents];
  return {
    objectId: plan.objectId,
    _org: plan._org,
    planType: plan.planType,
    creationDate: plan.creationDate,
    planName: plan.planName,
    issuer: nameIssuer(plan),
    planYear: plan.planYear,
    state: plan.state,
    metalLevel: plan.metalLevel,
    validFrom: plan.validFrom,
    validTo: plan.validTo,
    documents: plan.documents,
    ehbShare: plan.ehbShare,
    offeredTo: plan.offeredTo,
    diabetesCost: plan.diabetesCost,
    kind: findKind(plan),
    isFictional: isYes(fictional),
    isHsaEligible: hsaEligible === undefined ? undefined : isYes(hsaEligible),
    needsReferral: referralRequired === undefined ? undefined : isYes(referralRequired),
    hasChildDental: plan.benefits?.length ? childDental.every(isCovered) : undefined,
    hasAdultDental: adultDental.every(isCovered),
    isStandardized: /^design/i.test(designType),
    limits,
    benefits,
    rates,
    bytes: 800 + 2 * JSON.stringify(texts).length + benefitBytes + rates.reduce((sum, each) => sum + measureRates(each), 0)
  };
}
function toBenefits(stored) {
  const benefits = Object.create(null);
  const distinct = new Map;
  let benefitBytes = 0;
  for (const benefit of stored) {
    const { code } = benefit;
    if (code === undefined)
      continue;
    const terms = toQuotedTerms(benefit);
    const key = JSON.stringify(terms);
    if (!distinct.has(key)) {
      distinct.set(key, terms);
      benefitBytes += 64 + key.length;
    }
    benefits[code] = distinct.get(key) ?? terms;
    benefitBytes += 40 + code.length;
  }
  return { benefits, benefitBytes };
}
function toQuotedTerms(benefit) {
  const { _org, objectId, objectType, code, name, otherTiers, exclusions, notes, text, ...price } = benefit;
  const isOnlyText = text !== undefined && price.copay === undefined && price.coinsurance === undefined;
  return isOnlyText ? { ...price, text } : price;
}
function measureRates({ counties, zipCodes = {}, byAge, tobaccoByAge, byTier }) {
  const places = Object.values(zipCodes).reduce((sum, codes) => sum + 4 + codes.length, counties.length);
  const tables = [byAge, tobaccoByAge, byTier].filter((table) => table !== undefined).length;
  return 160 + 32 * places + 300 * tables;
}
function toRateCard(plan, county, all = plan.rates) {
  const rates = all.filter((each) => each.counties.includes(county) || coversPartOf(each, county));
  return rates.length === 0 ? undefined : { plan, rates };
}

// ../../src/published/packed-plans.ts
function unpackPlans({ benefits, premiums, plans }) {
  const unpackBenefit = ({ objectId, ...benefit }, planId) => ({
    objectId: typeof objectId === "string" ? objectId : planId + objectId[0],
    ...benefit
  });
  return plans.map(({ benefits: positions, premiums: position, ...plan }) => ({
    ...plan,
    ...positions && { benefits: positions.map((at) => unpackBenefit(pick(benefits, at), plan.objectId)) },
    ...position !== undefined && { premiums: pick(premiums, position) }
  }));
}
function pick(list, position) {
  const item = list[position ?? -1];
  if (item === undefined)
    throw new RangeError("A published file refers to an item that it does not have.");
  return item;
}

// ../../src/published/markets.ts
class PublishedMarkets {
  folder;
  #loaded = new Map;
  constructor(folder) {
    this.folder = folder;
  }
  async years(county) {
    const state = stateOfCounty(county);
    return this.folder.contents.markets.filter((each) => each.state === state && each.counties.includes(county.slice(2))).map(({ planYear }) => planYear);
  }
  async cards(county, planYear) {
    const name = (await this.#index(stateOfCounty(county), planYear))?.counties[county];
    if (name === undefined)
      return [];
    return await this.#once(`cards ${county} ${planYear}`, async () => {
      const file = await this.folder.read(name);
      const rates = file.rates.map((list) => toRates(list.map((each) => toPremium(each, county))));
      const groups = file.groups.map(async (group) => {
        const plans = await this.#planCards(group.terms);
        return plans.flatMap((plan, at) => toRateCard(plan, county, pick(rates, group.rates[at])) ?? []);
      });
      return (await Promise.all(groups)).flat();
    });
  }
  async statePlans({ state, planYear, variant }) {
    const list = await this.#planList(this.#find(state, planYear));
    const plans = await Promise.all(list.map(({ file }) => this.#planCards(file)));
    return plans.flat().filter(({ kind }) => (kind.variant ?? "01") === variant);
  }
  async declaration(state, planYear) {
    const index = await this.#index(state, planYear);
    if (index === undefined)
      return checkAgainst([], planYear, () => false);
    return await this.#once(`declaration ${state} ${planYear}`, async () => {
      const sold = new Set(index.soldPlans);
      return checkAgainst(index.benchmarkPlans, planYear, (objectId) => sold.has(objectId));
    });
  }
  async crosswalk(state, planYear) {
    const name = this.#find(state, planYear)?.crosswalk;
    return name === undefined ? toCrosswalk() : await this.#once(`crosswalk ${name}`, async () => toCrosswalk(await this.folder.read(name)));
  }
  async zipCodes(start) {
    return (await this.#places(start)).table;
  }
  async countiesOf(state, zipCode) {
    return (await this.#places(zipCode)).declared[state]?.[zipCode] ?? [];
  }
  async inTurns(steps) {
    for (;; ) {
      const step = steps.next();
      if (step.done)
        return step.value;
    }
  }
  async findPlans(objectIds) {
    const markets = this.folder.contents.markets.filter((market) => market.hasOtherIds || objectIds.some((id) => hasStateAndYear(id, market)));
    const groups = (await Promise.all(markets.map((market) => this.#planList(market)))).flat();
    const wanted = groups.filter((group) => objectIds.some((id) => group.objectIds.includes(id)));
    const plans = (await Promise.all(wanted.map(({ file }) => this.#read(file)))).flatMap((packed) => unpackPlans({ ...packed, plans: packed.plans.filter(({ objectId }) => objectIds.includes(objectId)) }));
    return [...new Map(plans.map((plan) => [plan.objectId, plan])).values()];
  }
  #find(state, planYear) {
    return this.folder.contents.markets.find((each) => each.state === state && each.planYear === planYear);
  }
  async#index(state, planYear) {
    const name = this.#find(state, planYear)?.index;
    return name === undefined ? undefined : await this.#read(name);
  }
  async#planList(market) {
    return market === undefined ? [] : await this.#read((await this.#read(market.index)).plans);
  }
  #planCards(name) {
    return this.#once(`plans ${name}`, async () => unpackPlans(await this.folder.read(name)).map(toPlanCard));
  }
  #places(start) {
    const name = this.folder.contents.places[toPlacesPart(start)];
    return this.#once(`places ${name}`, async () => {
      const part = name === undefined ? { cities: [], countySizes: {}, declared: {} } : await this.folder.read(name);
      return { table: new ZipCodes(part), declared: part.declared };
    });
  }
  #read(name) {
    return this.#once(name, () => this.folder.read(name));
  }
  #once(key, load) {
    let loading = this.#loaded.get(key);
    if (loading === undefined) {
      loading = load();
      this.#loaded.set(key, loading);
      loading.catch(() => this.#loaded.delete(key));
    }
    return loading;
  }
}
var toPremium = ({ premium, isWhole, zipCodes }, county) => ({
  ...premium,
  ...isWhole && { counties: [county] },
  ...zipCodes && { zipCodes: { [county]: zipCodes } }
});

// ../../src/places/locate.ts
var firstOfTerritories = "60";
async function locate({ county, zipCode }, atlas) {
  const named = county === undefined ? [] : toCounties(county);
  if (county !== undefined && named.length === 0)
    return refuse("county", "No county has this FIPS code. GET /v1/places finds counties by name.");
  if (zipCode === undefined)
    return county === undefined ? refuse("zipCode", "Add a ZIP code or a county.") : choose2(named, "FIPS code");
  const main = (await atlas.zipCodes(zipCode)).findCity(zipCode)?.counties ?? [];
  const listed = await findCensusCounties(atlas, zipCode, named);
  if (county === undefined) {
    if (listed.length > 0)
      return choose2(listed, "ZIP code");
    if (main.length > 0)
      return choose2(main, "ZIP code", true);
    return refuse("zipCode", "This ZIP code is unknown. Check it, or add the county.");
  }
  const confirmed = named.filter((each) => listed.includes(each));
  const found = choose2(confirmed.length > 0 ? confirmed : named, "FIPS code");
  if (found.kind !== "found" || confirmed.length > 0 || named.some((each) => main.includes(each)))
    return found;
  if (listed.length > 0)
    return refuse("zipCode", `This ZIP code is in ${listNames(listed)}, not in ${found.name}. Correct one of the two.`);
  const isUnknowable = main.length === 0 && found.county >= firstOfTerritories;
  return isUnknowable ? found : { ...found, otherCounties: main.map(({ name }) => name) };
}
async function findCensusCounties(atlas, zipCode, named = []) {
  const near = (await atlas.zipCodes(zipCode)).findNear(zipCode);
  const states = new Set([
    ...near.flatMap(({ state }) => listNearStates(state)),
    ...named.map(({ state }) => state)
  ]);
  const codes = [];
  for (const state of states)
    codes.push(...await atlas.countiesOf(state, zipCode));
  return [...new Set(codes.flatMap(toCounties))];
}
function choose2(counties, given, isAssumed = false) {
  const [only, ...others] = counties;
  if (only !== undefined && others.length === 0)
    return { kind: "found", ...only, isAssumed };
  const detail = `This ${given} could be in ${listNames(counties)}. Send the county where the household lives.`;
  return { kind: "ambiguous", detail, counties };
}
var listNames = (counties) => counties.map(({ county, name }) => `${name} (${county})`).join(" or ");
function refuse(property, detail) {
  return { kind: "refused", property, detail };
}

// ../../src/plan/group-faults.ts
var maxPeople = 20;
var maxAge = 120;
var maxIncome = 1e8;
var maxAllowance = 1e5;
function findGroupFaults(request) {
  const { kind, planYear, effectiveDate, contribution = {} } = request;
  const faults = [];
  const add = (pointer, detail) => faults.push({ pointer, detail });
  if (planYear !== undefined && effectiveDate !== undefined && !effectiveDate.startsWith(`${planYear}-`)) {
    add("/effectiveDate", "must be in planYear");
  }
  if (kind === "ichra") {
    if ((planYear ?? effectiveDate) === undefined)
      add("/planYear", "is required without effectiveDate");
    for (const name of ["contribution", "exchange", "filter"]) {
      if (request[name] !== undefined)
        add(`/${name}`, "applies only to small-group plans");
    }
    for (const name of ["county", "zipCode"]) {
      if (request[name] !== undefined)
        add(`/${name}`, "belongs in each employee for an ICHRA");
    }
    if (request.allowance === undefined && request.employees.every((each) => each.allowance === undefined))
      add("/allowance", "is required for an ICHRA");
    return faults;
  }
  if (effectiveDate === undefined)
    add("/effectiveDate", "is required, because small-group rates change each quarter");
  if (request.allowance !== undefined)
    add("/allowance", "applies only to an ICHRA; send contribution");
  for (const [name, { percent, amount }] of Object.entries(contribution)) {
    if (percent === undefined === (amount === undefined))
      add(`/contribution/${name}`, "must have either percent or amount");
  }
  return faults;
}
var invalid = (text) => ({ code: "invalid-row", text });
function toFamily({ people = [] }) {
  if (people.length > maxPeople)
    return invalid(`A family can have at most ${maxPeople} people.`);
  if (!people.every(hasAge))
    return invalid(`Each person needs an age from 0 to ${maxAge}, in whole years.`);
  for (const role of ["self", "spouse"]) {
    if (people.filter(({ relationship }) => relationship === role).length > 1)
      return invalid(`Only one person can have the relationship "${role}".`);
  }
  const employee = people.find(({ relationship }) => relationship === "self") ?? people.find(({ relationship }) => relationship === undefined);
  if (employee === undefined)
    return invalid("Add the employee to people.");
  const self = { ...employee, relationship: "self" };
  return { employee: self, people: people.with(people.indexOf(employee), self) };
}
function hasAge(person) {
  const { age = -1 } = person;
  return Number.isInteger(age) && age >= 0 && age <= maxAge;
}
function findIchraFault({
  county,
  zipCode,
  income = 0,
  allowance = 0
}) {
  if (zipCode !== undefined && !/^\d{5}$/.test(zipCode))
    return invalid("The ZIP code must be five digits.");
  if (county !== undefined && !/^\d{5}$/.test(county))
    return invalid("The county must be a five-digit FIPS code.");
  if (income < 0 || income > maxIncome)
    return invalid("The income must be from $0 to $100,000,000.");
  if (allowance < 0 || allowance > maxAllowance)
    return invalid("The allowance must be from $0 to $100,000.");
  return;
}

// ../../src/plan/care-cost.ts
var sumCareCost = ({ deductible, copay, coinsurance, notCovered }) => deductible + copay + coinsurance + notCovered;
var isDrug = (code) => /(^|-)drugs(-|$)/.test(code);
var notCovered = { covered: false };
var noCharge = { covered: true, copay: 0, deductibleApplies: "no" };

class Balance {
  #perPerson;
  #family;
  #person = 0;
  constructor(perPerson = Infinity, family = Infinity) {
    this.#perPerson = toCents(perPerson);
    this.#family = toCents(family);
  }
  get left() {
    return Math.min(this.#person, this.#family);
  }
  nextPerson() {
    this.#person = this.#perPerson;
  }
  pay(amount) {
    this.#person -= amount;
    this.#family -= amount;
  }
}
function findLimits(limits, householdSize, name) {
  if (householdSize === 1)
    return { perPerson: limits[name], family: undefined };
  const [family, perPerson] = familyNames[name];
  return { perPerson: limits[perPerson] ?? limits[name], family: limits[family] };
}
function findHouseholdLimit({ limits }, size, name) {
  const { perPerson, family } = findLimits(limits, size, name);
  return size === 1 ? perPerson : family;
}
var familyNames = {
  deductible: ["familyDeductible", "familyDeductiblePerPerson"],
  drugDeductible: ["familyDrugDeductible", "familyDrugDeductiblePerPerson"],
  outOfPocketLimit: ["familyOutOfPocketLimit", "familyOutOfPocketLimitPerPerson"]
};
function priceCare({ limits, benefits }, care) {
  const open = (name) => {
    const { perPerson, family } = findLimits(limits, care.length, name);
    return new Balance(perPerson, family);
  };
  const medical = open("deductible");
  const drugs = limits.drugDeductible === undefined ? medical : open("drugDeductible");
  const outOfPocket = open("outOfPocketLimit");
  const cost = { deductible: 0, copay: 0, coinsurance: 0, notCovered: 0 };
  for (const uses of care) {
    for (const balance of [medical, drugs, outOfPocket])
      balance.nextPerson();
    const visits = new Map;
    for (const use of uses) {
      const { service } = use;
      const benefit = service === "over-the-counter" ? notCovered : benefits[service];
      if (benefit === undefined || !hasPrice(benefit))
        return { unknownService: service };
      const deductible = drugs !== medical && isDrug(service) ? drugs : medical;
      const maximum = benefit.isExcludedFromOutOfPocketLimit ? undefined : outOfPocket;
      let done = visits.get(service) ?? 0;
      const end = done + use.count;
      while (done < end) {
        const { terms, until } = findPhase(benefit, done);
        done += pay(cost, terms, use, Math.min(until, end) - done, deductible, maximum);
      }
      visits.set(service, end);
    }
  }
  return cost;
}
function hasPrice({ covered, copay, coinsurance, deductibleApplies, copayVisits }) {
  if (!covered)
    return true;
  if (deductibleApplies === undefined)
    return false;
  return copay !== undefined || coinsurance !== undefined && copayVisits === undefined;
}
function findPhase(benefit, done) {
  const { limit, freeVisits = 0, copayVisits, copay = 0, coinsurance, deductibleApplies } = benefit;
  const isLimited = limit?.unit === "visit" && (limit.period === "year" || limit.period === "benefit period");
  const covered = isLimited ? Math.floor(limit.quantity) : Infinity;
  if (!benefit.covered || done >= covered)
    return { terms: notCovered, until: Infinity };
  if (done < freeVisits)
    return { terms: noCharge, until: Math.min(freeVisits, covered) };
  if (copayVisits === undefined)
    return { terms: benefit, until: covered };
  if (done < freeVisits + copayVisits) {
    return { terms: { ...noCharge, copay }, until: Math.min(freeVisits + copayVisits, covered) };
  }
  const keepsCopay = deductibleApplies === "first" || coinsurance === undefined;
  return { terms: { ...benefit, deductibleApplies: "first", copay: keepsCopay ? copay : 0 }, until: covered };
}
function pay(cost, terms, use, most, deductible, maximum) {
  const { price } = use;
  if (!terms.covered) {
    cost.notCovered += most * price;
    return most;
  }
  const { deductibleApplies, coinsurance = 0, maxCopayDays = Infinity, maxCoinsurance = Infinity } = terms;
  const copay = toCents(terms.copay ?? 0) * (terms.per === "day" ? Math.min(use.days, maxCopayDays) : 1);
  const untilMaximum = maximum?.left ?? Infinity;
  const cap = Math.min(price, untilMaximum);
  const copayFirst = deductibleApplies === "first" ? 0 : Math.min(copay, cap);
  const toDeductible = deductibleApplies === "no" ? 0 : Math.min(deductible.left, cap - copayFirst);
  const toCopay = Math.min(copay, cap - toDeductible);
  const fixed = toDeductible + toCopay;
  const toCoinsurance = Math.min(takeShare(price - fixed, coinsurance), toCents(maxCoinsurance), cap - fixed);
  const total = fixed + toCoinsurance;
  const times = Math.min(most, countTimes(toDeductible, deductible.left), countTimes(total, untilMaximum));
  deductible.pay(times * toDeductible);
  maximum?.pay(times * total);
  cost.deductible += times * toDeductible;
  cost.copay += times * toCopay;
  cost.coinsurance += times * toCoinsurance;
  return times;
}
var countTimes = (amount, left) => amount === 0 ? Infinity : Math.floor(left / amount);

// ../../src/plan/employer-share.ts
function findEmployerShare({ employee, dependents }, familyPremium, employeeOnlyPremium) {
  const own = Math.min(employeeOnlyPremium, familyPremium);
  return contribute(employee, own) + contribute(dependents, familyPremium - own);
}
function contribute({ percent = 0, amount } = {}, premium) {
  return amount === undefined ? takeShare(premium, percent / 100) : Math.min(toCents(amount), premium);
}

// ../../src/plan/market.ts
function oncePerMarket(derive) {
  const known = new WeakMap;
  return (market) => {
    const result = known.get(market) ?? derive(market);
    known.set(market, result);
    return result;
  };
}
var hasTiers = oncePerMarket(({ cards }) => cards.some(({ rates }) => rates.some(({ byTier }) => byTier !== undefined)));

// ../../src/plan/fictional.ts
var withoutMixing = oncePerMarket((market) => {
  const fictional = market.cards.filter(({ plan }) => plan.isFictional);
  if (fictional.length === 0 || fictional.length === market.cards.length)
    return market;
  const isVoid = fictional.some(({ plan }) => market.declared?.objectIds.has(plan.objectId));
  const cards = market.cards.filter(({ plan }) => !plan.isFictional);
  return { ...market, cards, declared: isVoid ? undefined : market.declared };
});
var noteFictional = oncePerMarket(({ cards }) => {
  if (!cards.some(({ plan }) => plan.isFictional))
    return [];
  return [
    {
      code: "fictional",
      text: "These plans and their prices are fictional examples. They are not for sale."
    }
  ];
});

// ../../src/plan/eligibility.ts
var catastrophicAgeLimit = 30;
function isOfferedTo(plan, household, { day }, hasExemption = false) {
  if (day !== undefined && !isValidOn(plan, day))
    return false;
  if (plan.offeredTo === (household.hasOnlyChildren ? "adults" : "children"))
    return false;
  return plan.kind.metal !== "catastrophic" || hasExemption || household.oldestAge < catastrophicAgeLimit;
}
function priceCard({ rates }, place, household) {
  const premium = monthlyPremium(rates, place, household);
  if (premium !== "not-sold" || rates.some((each) => appliesAt(each, place)))
    return premium;
  if (rates.some((each) => coversAddress(each, place)))
    return "unknown-rate";
  return place.zipCode === undefined ? "needs-zip-code" : "sold-elsewhere";
}

// ../../src/plan/contribution.ts
function findPovertyLine(poverty, state, size) {
  const { first, further } = poverty[state === "AK" || state === "HI" ? state : "contiguous"];
  return toCents(first + further * (size - 1));
}
function isAtMost({ income, povertyLine }, percent) {
  return percent !== undefined && income * 100 <= povertyLine * percent;
}
var toPovertyPercent = ({ income, povertyLine }) => Math.floor(income * 100 / povertyLine);
var findIncomeLimit = (law, { povertyLine }) => law.hasIncomeCap ? 4 * povertyLine : undefined;
function findContribution(law, means) {
  const percent = toPovertyPercent(means);
  const band = law.bands.findLast(({ from }) => from <= percent);
  if (percent < 100 || band === undefined)
    return "income-too-low";
  if (means.income > (findIncomeLimit(law, means) ?? Infinity))
    return "income-too-high";
  const { from, to, initial, final } = band;
  const applicablePercentage = initial + divideRounded((final - initial) * (Math.min(percent, to) - from), to - from);
  const yearlyDollars = divideRounded(means.income * applicablePercentage, 100 * 1e4);
  return {
    applicablePercentage,
    yearly: toCents(yearlyDollars),
    monthly: toCents(divideRounded(yearlyDollars, 12))
  };
}

// ../../src/plan/variant.ts
function findSilverVariant(areAllTribalMembers, means) {
  if (areAllTribalMembers)
    return means !== undefined && isAtMost(means, 300) ? "02" : "03";
  if (means === undefined || !isAtMost(means, 250))
    return "01";
  if (isAtMost(means, 150))
    return "06";
  return isAtMost(means, 200) ? "05" : "04";
}
function chooseVariant({ market, isDental, metal }, silverVariant) {
  if (market !== "individual" || isDental || metal === "catastrophic")
    return "01";
  const isTribal = silverVariant === "02" || silverVariant === "03";
  return isTribal || metal === "silver" ? silverVariant : "01";
}

// ../../src/plan/offers.ts
function findOffers(request, market, place, { enrollees, silverVariant, credit }) {
  const { exchange = "on", hasCatastrophicExemption } = request;
  const household = toHousehold(enrollees, request.market);
  const nonSmokers = enrollees.some(({ usesTobacco }) => usesTobacco) ? toTobaccoFreeHousehold(enrollees) : undefined;
  const amount = credit?.amount ?? 0;
  const offers = [];
  const leftOut = [];
  let hidesCatastrophic = false;
  for (const card of listCards(request, market, silverVariant)) {
    const { plan } = card;
    const { variant, metal } = plan.kind;
    if (!isOfferedTo(plan, household, place, true))
      continue;
    const premium = priceCard(card, place, household);
    if (premium === "not-sold" || premium === "sold-elsewhere")
      continue;
    if (!isOfferedTo(plan, household, place, hasCatastrophicExemption)) {
      hidesCatastrophic = true;
      continue;
    }
    const isOnExchange = exchange !== "off" && variant !== "00";
    const wanted = isOnExchange ? chooseVariant(plan.kind, silverVariant) : "00";
    const isWanted = (variant ?? "01") === wanted;
    if (typeof premium !== "number" || !(isWanted || (variant ?? "01") === "01")) {
      leftOut.push({ plan, reason: typeof premium === "number" ? "missing-variant" : premium });
      continue;
    }
    const canGetCredit = isOnExchange && metal !== "catastrophic";
    const getsCredit = amount > 0 && canGetCredit;
    const base = nonSmokers === undefined ? premium : priceCard(card, place, nonSmokers);
    const share = plan.ehbShare ?? (credit?.given === undefined ? 0 : 1);
    offers.push({
      plan,
      premium,
      credit: getsCredit && typeof base === "number" ? Math.min(amount, takeShare(base, share), premium) : 0,
      canGetCredit,
      missingVariant: isWanted ? undefined : wanted,
      lacksEhbShare: getsCredit && plan.ehbShare === undefined
    });
  }
  return { offers, leftOut, household, hidesCatastrophic };
}
var cardsByChoice = oncePerMarket(() => new Map);
function listCards(request, plans, silverVariant) {
  const { market = "individual", coverage = "medical", exchange = "on" } = request;
  const known = cardsByChoice(plans);
  const key = `${market} ${coverage} ${exchange} ${silverVariant}`;
  const cards = known.get(key) ?? chooseCards({ market, coverage, exchange }, plans, silverVariant);
  known.set(key, cards);
  return cards;
}
function chooseCards({ market, coverage, exchange }, { cards }, silverVariant) {
  const rank = ({ plan: { kind } }) => {
    const { variant = "01" } = kind;
    if (variant === chooseVariant(kind, silverVariant))
      return 0;
    if (variant === "01")
      return 1;
    return variant === "00" ? 3 : 2;
  };
  const chosen = new Map;
  for (const card of cards) {
    const { kind, objectId } = card.plan;
    if (kind.market !== market || kind.isDental !== (coverage === "dental"))
      continue;
    if (exchange === (kind.variant === "00" ? "on" : "off"))
      continue;
    const other = chosen.get(kind.standardId);
    const order = other === undefined ? -1 : rank(card) - rank(other) || (objectId < other.plan.objectId ? -1 : 1);
    if (order < 0)
      chosen.set(kind.standardId, card);
  }
  return [...chosen.values()];
}

// ../../src/plan/place-notes.ts
function noteCounty({ name, isAssumed, otherCounties }) {
  if (isAssumed) {
    const text = `Your ZIP code is mainly in ${name}. If you are in another county, plans and prices may differ.`;
    return [{ code: "main-county", text }];
  }
  if (otherCounties === undefined)
    return [];
  const doubt = otherCounties.length === 0 ? "is not listed in any county" : `is listed in ${otherCounties.join(" or ")}`;
  const text = `This quote is for ${name}, as you asked, but your ZIP code ${doubt}. Check that both are right.`;
  return [{ code: "other-county", text }];
}
var hasSmallGroupPlans = oncePerMarket(({ cards }) => cards.some(({ plan }) => plan.kind.market === "small-group"));
function noteSmallGroupPlans(market, { name }) {
  if (hasSmallGroupPlans(market))
    return [];
  const text = `No ${market.planYear} small-group plans are loaded for ${name}, although insurers may sell them there. The federal CMS files have small-group plans for only a few states (six in 2025), and no medical plans that are sold only off the exchange. Import the insurers' own rates to quote them.`;
  return [{ code: "no-small-group-plans", text }];
}

// ../../src/plan/yearly-cost.ts
var yearlyCost = (premium, careCost) => 12 * premium + careCost;
function addStoredAmount(premium, dollars) {
  const cost = dollars === undefined ? undefined : yearlyCost(premium, toCents(dollars));
  return Number.isSafeInteger(cost) ? cost : undefined;
}
var findWorstCase = (plan, premium, householdSize) => addStoredAmount(premium, findHouseholdLimit(plan, householdSize, "outOfPocketLimit"));

// ../../src/plan/quote-item.ts
var netPremium = ({ premium, credit }) => premium - credit;
function findYearlyCost(offer, cost) {
  return "unknownService" in cost ? undefined : yearlyCost(netPremium(offer), sumCareCost(cost));
}
var toAmount = (cents) => cents === undefined ? undefined : fromCents(cents);
function toItem(offer, care, services) {
  const { plan } = offer;
  const { variant } = plan.kind;
  const size = care.length;
  const cost = priceCare(plan, care);
  const known = "unknownService" in cost || care.every((uses) => uses.length === 0) ? undefined : cost;
  const perPerson = (name) => size === 1 ? undefined : findLimits(plan.limits, size, name).perPerson;
  return {
    objectId: plan.objectId,
    planName: plan.planName,
    issuer: plan.issuer,
    metalLevel: plan.metalLevel,
    planType: plan.planType,
    variant,
    variantLabel: variant && variantLabels[variant],
    premium: fromCents(offer.premium),
    credit: fromCents(offer.credit),
    netPremium: fromCents(netPremium(offer)),
    careCost: known && fromCents(sumCareCost(known)),
    careCostParts: known && toParts(known),
    yearlyCost: toAmount(findYearlyCost(offer, cost)),
    worstCase: toAmount(findWorstCase(plan, netPremium(offer), size)),
    deductible: findHouseholdLimit(plan, size, "deductible"),
    deductiblePerPerson: perPerson("deductible"),
    drugDeductible: findHouseholdLimit(plan, size, "drugDeductible"),
    drugDeductiblePerPerson: perPerson("drugDeductible"),
    outOfPocketLimit: findHouseholdLimit(plan, size, "outOfPocketLimit"),
    outOfPocketLimitPerPerson: perPerson("outOfPocketLimit"),
    isHsaEligible: plan.isHsaEligible,
    isStandardized: plan.isStandardized,
    needsReferral: plan.needsReferral,
    hasChildDental: plan.hasChildDental,
    hasAdultDental: plan.hasAdultDental,
    documents: plan.documents,
    services: services?.map((service) => ({ service, ...plan.benefits[service] })),
    notes: listNotes(offer, "unknownService" in cost ? cost.unknownService : undefined)
  };
}
var toParts = ({ deductible, copay, coinsurance, notCovered }) => ({
  deductible: fromCents(deductible),
  copay: fromCents(copay),
  coinsurance: fromCents(coinsurance),
  notCovered: fromCents(notCovered)
});
function listNotes({ missingVariant, lacksEhbShare, credit }, unknownService) {
  const notes = [];
  if (missingVariant !== undefined) {
    const text = `You qualify for "${variantLabels[missingVariant]}", but that variant of this plan is not stored. Your costs for care would be lower than shown.`;
    notes.push({ code: "missing-variant", text });
  }
  if (lacksEhbShare) {
    const effect = credit > 0 ? "The credit may pay slightly less than shown." : "No credit is applied to it.";
    const text = `This plan does not state the share of its premium that a tax credit can pay. ${effect}`;
    notes.push({ code: "unknown-ehb-share", text });
  }
  if (unknownService !== undefined) {
    const text = `This plan states no price for ${unknownService}, so the cost of your care is unknown.`;
    notes.push({ code: "unknown-price", text });
  }
  return notes.length === 0 ? undefined : notes;
}

// ../../src/plan/quote-list.ts
var features = ["isHsaEligible", "isStandardized", "hasChildDental", "hasAdultDental"];
function toConditions(filter, householdSize) {
  const { metalLevel, planType, issuer, objectId, deductibleMax, netPremiumMax } = filter;
  const conditions = new Map;
  const addList = (name, values = [], read) => {
    const wanted = new Set(values.map((value) => value.toLowerCase()));
    if (wanted.size > 0)
      conditions.set(name, ({ plan }) => wanted.has(read(plan)?.toLowerCase() ?? ""));
  };
  addList("metalLevel", metalLevel?.map(toMetal), (plan) => plan.kind.metal);
  addList("planType", planType, (plan) => plan.planType);
  addList("issuer", issuer, (plan) => plan.issuer);
  if (objectId?.length) {
    const wanted = new Set(objectId.map(withoutVariant));
    conditions.set("objectId", ({ plan }) => plan.kind.variant === undefined ? objectId.includes(plan.objectId) : wanted.has(withoutVariant(plan.objectId)));
  }
  if (deductibleMax !== undefined) {
    conditions.set("deductibleMax", ({ plan }) => (findHouseholdLimit(plan, householdSize, "deductible") ?? Infinity) <= deductibleMax);
  }
  if (netPremiumMax !== undefined)
    conditions.set("netPremiumMax", (offer) => netPremium(offer) <= toCents(netPremiumMax));
  for (const name of features) {
    if (filter[name] !== undefined)
      conditions.set(name, ({ plan }) => (plan[name] ?? false) === filter[name]);
  }
  return conditions;
}
function filterOffers(offers, conditions, ignored) {
  const tests = [...conditions].filter(([name]) => name !== ignored).map(([, test]) => test);
  return offers.filter((offer) => tests.every((test) => test(offer)));
}
var maxFacetValues = 50;
function countFacets(offers, conditions) {
  const count = (name, read) => {
    const groups = groupBy(filterOffers(offers, conditions, name), ({ plan }) => read(plan));
    return [...groups].flatMap(([value, group]) => value === undefined ? [] : [{ value, count: group.length }]).sort((a, b) => b.count - a.count || (a.value < b.value ? -1 : 1)).slice(0, maxFacetValues);
  };
  return {
    metalLevel: count("metalLevel", ({ kind }) => kind.metal?.replace(/^./, (first) => first.toUpperCase())),
    planType: count("planType", (plan) => plan.planType),
    issuer: count("issuer", (plan) => plan.issuer),
    features: features.flatMap((name) => count(name, (plan) => plan[name] ? name : undefined))
  };
}
function sortOffers(offers, sort, care) {
  const keys = {
    netPremium,
    premium: (offer) => offer.premium,
    yearlyCost: (offer) => findYearlyCost(offer, priceCare(offer.plan, care)),
    worstCase: (offer) => findWorstCase(offer.plan, netPremium(offer), care.length),
    deductible: ({ plan }) => findHouseholdLimit(plan, care.length, "deductible"),
    outOfPocketLimit: ({ plan }) => findHouseholdLimit(plan, care.length, "outOfPocketLimit")
  };
  const toKey = keys[sort ?? "netPremium"];
  return offers.map((offer) => ({ offer, key: toKey(offer) ?? Number.MAX_VALUE })).sort((a, b) => a.key - b.key || netPremium(a.offer) - netPremium(b.offer) || (a.offer.plan.objectId < b.offer.plan.objectId ? -1 : 1)).map(({ offer }) => offer);
}

// ../../src/plan/small-group.ts
var defaultLimit = 20;
var maxLeftOut = 100;
var maxShares = 25000;
var usualMaxEmployees = 50;
var disclaimer = "This is an estimate, not an offer of coverage. The insurer sets the final premium from the people who enroll, and may require a minimum participation and employer contribution.";
function* quoteSmallGroup(request, stored, county) {
  const market = withoutMixing(stored);
  const { filter = {}, offset = 0, limit = defaultLimit, include = [] } = request;
  const employees = [];
  const families = [];
  for (const [index, row] of request.employees.entries()) {
    const family = toFamily(row);
    employees.push("code" in family ? { error: family } : {});
    if (!("code" in family))
      families.push({ ...family, index });
    yield;
  }
  const { sums, leftOut } = yield* addUp(request, market, families);
  const offers = [...sums.values()].map(({ offer, premium }) => ({ ...offer, premium }));
  const matching = sortOffers(filterOffers(offers, toConditions(filter, 1)), "premium", [[]]);
  const page = matching.slice(offset, offset + limit);
  const wanted = include.includes("shares") ? page : [];
  const detailed = wanted.slice(0, Math.floor(maxShares / families.length)).map(({ plan }) => plan);
  const shares = yield* listShares(request, market, families, detailed);
  const failedTotal = employees.length - families.length;
  return {
    kind: "small-group",
    planYear: market.planYear,
    county: market.county,
    countyName: county.name,
    employees,
    failedTotal,
    items: page.map(({ plan, premium }) => ({
      ...describePlan(plan),
      ...split(premium, sums.get(plan)?.employerCost ?? 0),
      shares: shares.get(plan)
    })),
    total: matching.length,
    leftOut: [...leftOut].sort(([a], [b]) => a.objectId < b.objectId ? -1 : 1).slice(0, maxLeftOut).map(([{ objectId, planName, issuer }, reason]) => ({ objectId, planName, issuer, reason })),
    leftOutTotal: leftOut.size,
    assumptions: [
      ...noteFictional(market),
      ...noteSmallGroupPlans(market, county),
      ...listAssumptions(request, county, failedTotal, detailed.length < wanted.length)
    ],
    disclaimer
  };
}
function createPricer(request, market) {
  const { exchange = "any", contribution = {}, zipCode, effectiveDate } = request;
  const place = { county: market.county, zipCode, day: effectiveDate };
  const offer = (people) => findOffers({ market: "small-group", exchange, people: [...people] }, market, place, {
    programs: [],
    enrollees: people,
    silverVariant: "01",
    credit: undefined
  });
  const employeeOnly = new Map;
  return ({ employee, people }) => {
    const key = `${employee.age} ${employee.usesTobacco === true}`;
    const own = employeeOnly.get(key) ?? new Map(offer([employee]).offers.map(({ plan, premium }) => [plan, premium]));
    employeeOnly.set(key, own);
    const { offers, leftOut } = offer(people);
    const priced = offers.flatMap((each) => {
      const premium = own.get(each.plan);
      if (premium === undefined)
        return [];
      return { offer: each, employerCost: findEmployerShare(contribution, each.premium, premium) };
    });
    return { priced, leftOut };
  };
}
function* addUp(request, market, families) {
  const price = createPricer(request, market);
  const sums = new Map;
  const leftOut = new Map;
  for (const family of families) {
    const found = price(family);
    for (const { offer, employerCost } of found.priced) {
      const sum = sums.get(offer.plan) ?? { offer, premium: 0, employerCost: 0, families: 0 };
      sum.premium += offer.premium;
      sum.employerCost += employerCost;
      sum.families += 1;
      sums.set(offer.plan, sum);
    }
    for (const { plan, reason } of found.leftOut)
      leftOut.set(plan, reason);
    yield;
  }
  for (const [plan, sum] of sums) {
    if (sum.families === families.length)
      continue;
    sums.delete(plan);
    if (!leftOut.has(plan))
      leftOut.set(plan, "not-for-everyone");
  }
  return { sums, leftOut };
}
function* listShares(request, market, families, plans) {
  const shares = new Map(plans.map((plan) => [plan, []]));
  const price = createPricer(request, {
    ...market,
    cards: market.cards.filter(({ plan }) => shares.has(plan))
  });
  for (const family of families) {
    for (const { offer, employerCost } of price(family).priced)
      shares.get(offer.plan)?.push({ employee: family.index, ...split(offer.premium, employerCost) });
    yield;
  }
  return shares;
}
var split = (premium, employerCost) => ({
  premium: fromCents(premium),
  employerCost: fromCents(employerCost),
  employeeCost: fromCents(premium - employerCost)
});
function describePlan(plan) {
  const { objectId, planName, issuer, metalLevel, planType, isHsaEligible, documents } = plan;
  return {
    objectId,
    planName,
    issuer,
    metalLevel,
    planType,
    deductible: findHouseholdLimit(plan, 1, "deductible"),
    familyDeductible: findHouseholdLimit(plan, 2, "deductible"),
    drugDeductible: findHouseholdLimit(plan, 1, "drugDeductible"),
    outOfPocketLimit: findHouseholdLimit(plan, 1, "outOfPocketLimit"),
    familyOutOfPocketLimit: findHouseholdLimit(plan, 2, "outOfPocketLimit"),
    isHsaEligible,
    documents
  };
}
function listAssumptions({ effectiveDate, contribution, employees }, county, failedTotal, lacksShares) {
  const notes = [];
  const add = (code, text) => notes.push({ code, text });
  if (failedTotal > 0)
    add("failed-rows", `Premiums leave out ${failedTotal} of ${employees.length} employees, whose rows have errors.`);
  add("rating", `Each family is rated by itself, in ${county.name}, at the rates for coverage that starts on ${effectiveDate}.`);
  notes.push(...noteCounty(county));
  if (contribution === undefined)
    add("no-contribution", "No employer contribution is applied.");
  if (employees.length > usualMaxEmployees)
    add("group-size", "Small-group plans are for employers with up to 50 employees, or 100 in a few states.");
  if (lacksShares) {
    add("some-shares", "For a census of this size, each employee's share is listed only for the first plans. Filter the plans to see others.");
  }
  return notes;
}

// ../../src/quoting/markets.ts
var maxPlans = 3000;
async function readMarket(markets, { county, state }, planYear) {
  const toMarket = await markets.declaration(state, planYear);
  const cards = await markets.cards(county, planYear);
  if (cards.length <= maxPlans)
    return toMarket(county, cards);
  throw new Failure("invalid-body", `This county has more than 3,000 plan variants in ${planYear}, which is too many to quote.`);
}

// ../../src/quoting/group-markets.ts
var maxWork = 50000000;

class GroupMarkets {
  #markets;
  planYear;
  #work = 0;
  constructor(markets, planYear) {
    this.#markets = markets;
    this.planYear = planYear;
  }
  async charge(county, people) {
    const market = await readMarket(this.#markets, county, this.planYear);
    this.#work += people * market.cards.length;
    if (this.#work <= maxWork)
      return market;
    const detail = "This census times the plans where it is quoted exceeds 50 million premiums. Send it in parts.";
    throw new Failure("invalid-body", detail);
  }
}

// ../../src/plan/programs.ts
var medicareAge = 65;
var pediatricAgeLimit = 19;
var ageLimits = [1, 6, pediatricAgeLimit, 21, medicareAge];
function guessProgram({ age, isPregnant }, basis, day) {
  if (age >= medicareAge)
    return "medicare";
  const { law, state, income, householdSize } = basis;
  const limits = law.states.medicaid[state];
  const size = householdSize + (isPregnant ? 1 : 0);
  const means = { income, povertyLine: findPovertyLine(law.medicaidPoverty, state, size) };
  if (isAtMost(means, limits?.[ageLimits.findIndex((limit) => age < limit)]))
    return age < pediatricAgeLimit ? "medicaid-or-chip" : "medicaid";
  if (isPregnant && isAtMost(means, limits?.at(-1)))
    return "medicaid";
  const basicHealth = law.states.basicHealth[state]?.find(({ validTo = day }) => day <= validTo);
  return isAtMost(basis, basicHealth?.limit) ? "state-program" : "none";
}

// ../../src/plan/benchmark.ts
var listDeclaredCards = oncePerMarket(({ cards, declared }) => cards.filter(({ plan }) => countsTowardBenchmark(plan.kind) && declared?.objectIds.has(plan.objectId)));
function findBenchmark(market, place, people) {
  const { declared } = market;
  if (declared === undefined)
    return { reason: "undeclared-market" };
  const cards = listDeclaredCards(market);
  const silverCards = cards.filter(({ plan }) => !plan.kind.isDental);
  const silver = priceAll(silverCards, declared.missing.silver, place, people);
  if ("reason" in silver)
    return silver;
  const children = people.filter(({ age }) => age < pediatricAgeLimit);
  const lacking = children.length === 0 ? [] : silver.filter(({ plan }) => plan.hasChildDental !== true);
  const unknown = lacking.find(({ plan }) => plan.hasChildDental === undefined);
  if (unknown !== undefined)
    return { reason: "unknown-child-dental", objectId: unknown.plan.objectId };
  const dentalCards = cards.filter(({ plan }) => plan.kind.isDental && plan.ehbShare !== 0);
  const dental = lacking.length === 0 ? 0 : findChildDental(dentalCards, declared.missing.dental, place, children);
  if (typeof dental !== "number")
    return dental;
  const addedTo = (plan) => plan.hasChildDental ? 0 : dental;
  const candidates = silver.map((each) => ({ ...each, premium: each.premium + addedTo(each.plan) }));
  const chosen = findByRank(candidates, 2) ?? { reason: "no-silver-plan" };
  if ("reason" in chosen)
    return chosen;
  return {
    premium: chosen.premium,
    plan: chosen.plan,
    childDental: addedTo(chosen.plan),
    planCount: silver.length,
    issuerCount: new Set(silver.map(({ plan }) => plan.issuer)).size
  };
}
function findLowestSilver(market, place, person) {
  const { declared } = market;
  if (declared === undefined)
    return { reason: "undeclared-market" };
  const cards = listDeclaredCards(market).filter(({ plan }) => !plan.kind.isDental);
  const silver = priceAll(cards, declared.missing.silver, place, [person], () => 1);
  return "reason" in silver ? silver : findByRank(silver, 1) ?? { reason: "no-silver-plan" };
}
function findChildDental(cards, missing, place, children) {
  const candidates = priceAll(cards, missing, place, children);
  if ("reason" in candidates)
    return candidates;
  const chosen = findByRank(candidates, 2) ?? { reason: "no-dental-plan" };
  return "reason" in chosen ? chosen : chosen.premium;
}
function priceAll(cards, [missing], place, people, toShare = (plan) => plan.ehbShare) {
  if (missing !== undefined)
    return { reason: "missing-plan", objectId: missing };
  const household = toTobaccoFreeHousehold(people);
  const candidates = [];
  for (const card of cards) {
    const { plan } = card;
    if (!isOfferedTo(plan, household, place))
      continue;
    const dependsOnZipCode = place.zipCode === undefined && card.rates.some((rates) => coversPartOf(rates, place.county));
    const premium = dependsOnZipCode ? findLowerBound(card, household) : priceCard(card, place, household);
    if (premium === "sold-elsewhere" || premium === "not-sold" && plan.kind.isDental)
      continue;
    if (typeof premium !== "number")
      return { reason: "unknown-rate", objectId: plan.objectId };
    const share = toShare(plan);
    if (share === undefined)
      return { reason: "unknown-ehb-share", objectId: plan.objectId };
    candidates.push({ plan, premium: takeShare(premium, share), dependsOnZipCode });
  }
  return candidates;
}
function findLowerBound({ rates }, household) {
  const premiums = rates.map((each) => priceHousehold(each, household));
  return Math.min(...premiums.map((premium) => typeof premium === "number" ? premium : 0));
}
function findByRank(candidates, rank) {
  const lowest = candidates.toSorted((a, b) => a.premium - b.premium || (a.plan.objectId < b.plan.objectId ? -1 : 1)).slice(0, rank);
  return lowest.some(({ dependsOnZipCode }) => dependsOnZipCode) ? { reason: "needs-zip-code" } : lowest.at(-1);
}

// ../../src/plan/ichra.ts
function checkIchra({ affordability }, { income, allowance, lowestSilver }) {
  const limit = Math.floor(income * affordability / (12 * 1e4));
  const employeeShare = Math.max(0, lowestSilver - allowance);
  return {
    employeeShare,
    limit,
    isAffordable: employeeShare <= limit,
    minimumAllowance: Math.max(0, lowestSilver - limit)
  };
}

// ../../src/plan/state-law.ts
var none = undefined;
var medicaid2025 = {
  AK: [208, 208, 208, 138, 138, 230],
  AL: [317, 317, 317, none, none, 146],
  AR: [216, 216, 216, 138, 138, 214],
  AZ: [230, 230, 230, 138, 138, 161],
  CA: [266, 266, 266, 138, 138, 213],
  CO: [265, 265, 265, 138, 138, 265],
  CT: [323, 323, 323, 138, 138, 263],
  DC: [324, 324, 324, 221, 215, 324],
  DE: [217, 217, 217, 138, 138, 217],
  FL: [215, 215, 215, 29, none, 196],
  GA: [252, 252, 252, none, none, 225],
  HI: [313, 313, 313, 138, 138, 196],
  IA: [307, 307, 307, 138, 138, 380],
  ID: [190, 190, 190, 138, 138, 138],
  IL: [318, 318, 318, 138, 138, 213],
  IN: [255, 255, 255, 138, 138, 213],
  KS: [255, 255, 255, none, none, 171],
  KY: [218, 218, 218, 138, 138, 218],
  LA: [255, 255, 255, 138, 138, 138],
  MA: [305, 305, 305, 155, 138, 205],
  MD: [322, 322, 322, 138, 138, 264],
  ME: [305, 305, 305, 305, 138, 214],
  MI: [217, 217, 217, 138, 138, 200],
  MN: [288, 280, 280, 138, 138, 283],
  MO: [305, 305, 305, 138, 138, 305],
  MS: [214, 214, 214, none, none, 199],
  MT: [266, 266, 266, 138, 138, 162],
  NC: [216, 216, 216, 138, 138, 201],
  ND: [205, 205, 205, 138, 138, 175],
  NE: [218, 218, 218, 138, 138, 199],
  NH: [323, 323, 323, 138, 138, 201],
  NJ: [355, 355, 355, 138, 138, 205],
  NM: [305, 305, 245, 138, 138, 255],
  NV: [205, 205, 205, 138, 138, 190],
  NY: [405, 405, 405, 138, 138, 223],
  OH: [211, 211, 211, 138, 138, 205],
  OK: [210, 210, 210, 138, 138, 210],
  OR: [305, 305, 305, 138, 138, 190],
  PA: [319, 319, 319, 138, 138, 220],
  RI: [266, 266, 266, 138, 138, 258],
  SC: [213, 213, 213, none, none, 199],
  SD: [209, 209, 209, 138, 138, 138],
  TN: [255, 255, 255, none, none, 255],
  TX: [206, 206, 206, none, none, 203],
  UT: [205, 205, 205, 138, 138, 144],
  VA: [205, 205, 205, 138, 138, 205],
  VT: [317, 317, 317, 138, 138, 213],
  WA: [317, 317, 317, 138, 138, 215],
  WI: [306, 306, 306, 100, 100, 306],
  WV: [305, 305, 305, 138, 138, 305],
  WY: [205, 205, 205, none, none, 159]
};
var states2025 = {
  medicaid: medicaid2025,
  basicHealth: { MN: [{ limit: 200 }], NY: [{ limit: 250 }], OR: [{ limit: 200 }] },
  withOwnSubsidies: ["CA", "CO", "CT", "MA", "MD", "NJ", "NM", "VT", "WA"]
};
var states2026 = {
  ...states2025,
  medicaid: {
    ...medicaid2025,
    DC: [324, 324, 324, 221, 138, 324],
    NV: [205, 205, 205, 138, 138, 205]
  },
  basicHealth: {
    ...states2025.basicHealth,
    DC: [{ limit: 200 }],
    NY: [{ limit: 250, validTo: "2026-06-30" }, { limit: 200 }]
  }
};
var states2027 = {
  ...states2026,
  withOwnSubsidies: [...states2026.withOwnSubsidies, "RI", "VA"]
};

// ../../src/plan/law.ts
var guidelines2024 = {
  source: "HHS poverty guidelines for 2024, 89 FR 2961",
  contiguous: { first: 15060, further: 5380 },
  AK: { first: 18810, further: 6730 },
  HI: { first: 17310, further: 6190 }
};
var guidelines2025 = {
  source: "HHS poverty guidelines for 2025, 90 FR 5917",
  contiguous: { first: 15650, further: 5500 },
  AK: { first: 19550, further: 6880 },
  HI: { first: 17990, further: 6330 }
};
var guidelines2026 = {
  source: "HHS poverty guidelines for 2026, 91 FR 1797",
  contiguous: { first: 15960, further: 5680 },
  AK: { first: 19950, further: 7100 },
  HI: { first: 18360, further: 6530 }
};
var law = {
  2025: {
    poverty: guidelines2024,
    medicaidPoverty: guidelines2025,
    states: states2025,
    bandsSource: "26 USC 36B(b)(3)(A)(iii)",
    bands: [
      { from: 0, to: 150, initial: 0, final: 0 },
      { from: 150, to: 200, initial: 0, final: 200 },
      { from: 200, to: 250, initial: 200, final: 400 },
      { from: 250, to: 300, initial: 400, final: 600 },
      { from: 300, to: 400, initial: 600, final: 850 }
    ],
    hasIncomeCap: false,
    affordability: 902
  },
  2026: {
    poverty: guidelines2025,
    medicaidPoverty: guidelines2026,
    states: states2026,
    bandsSource: "Rev. Proc. 2025-25, section 3",
    bands: [
      { from: 0, to: 133, initial: 210, final: 210 },
      { from: 133, to: 150, initial: 314, final: 419 },
      { from: 150, to: 200, initial: 419, final: 660 },
      { from: 200, to: 250, initial: 660, final: 844 },
      { from: 250, to: 300, initial: 844, final: 996 },
      { from: 300, to: 400, initial: 996, final: 996 }
    ],
    hasIncomeCap: true,
    affordability: 996
  },
  2027: {
    poverty: guidelines2026,
    medicaidPoverty: guidelines2026,
    states: states2027,
    bandsSource: "Rev. Proc. 2026-26, section 3",
    bands: [
      { from: 0, to: 133, initial: 215, final: 215 },
      { from: 133, to: 150, initial: 323, final: 430 },
      { from: 150, to: 200, initial: 430, final: 678 },
      { from: 200, to: 250, initial: 678, final: 866 },
      { from: 250, to: 300, initial: 866, final: 1022 },
      { from: 300, to: 400, initial: 1022, final: 1022 }
    ],
    hasIncomeCap: true,
    affordability: 1022
  }
};

// ../../src/plan/ichra-quote.ts
var disclaimer2 = "This is an estimate, not tax or legal advice. The Marketplace decides whether an offer is affordable for an employee's tax credit.";
var causes = {
  "undeclared-market": "the stored plans are not declared to be the whole market. Import the CMS Public Use Files",
  "missing-plan": "a silver plan of this market is missing or has no rates",
  "no-silver-plan": "no silver plan is sold here",
  "needs-zip-code": "it differs within this county. Add the ZIP code"
};
function testEmployee(request, row, employee, [home, ...others]) {
  const findIn = ({ market }) => {
    const place = { county: market.county, zipCode: row.zipCode, day: request.effectiveDate };
    return findLowestSilver(withoutMixing(market), place, employee);
  };
  const lowest = findIn(home);
  const toPremium = (found) => ("reason" in found) ? undefined : found.premium;
  const names = [home, ...others].map(({ name }) => name).join(" or ");
  if (others.some((other) => toPremium(findIn(other)) !== toPremium(lowest))) {
    const text = `This address can be in ${names}, where premiums differ. Add the county.`;
    return { error: { code: "needs-county", text } };
  }
  const place = { county: others.length === 0 ? home.market.county : undefined, countyName: names };
  if ("reason" in lowest) {
    const cause = home.market.cards.length === 0 ? `no ${home.market.planYear} plans are stored for ${names}` : causes[lowest.reason] ?? "a silver plan has no known rate for this age and date";
    return {
      ...place,
      error: { code: lowest.reason, text: `The lowest silver premium is unknown: ${cause}.` }
    };
  }
  const { objectId, planName, issuer } = lowest.plan;
  return {
    ...place,
    lowestSilver: fromCents(lowest.premium),
    plan: { objectId, planName, issuer },
    ...checkOffer(home.market.planYear, lowest.premium, row.income, row.allowance ?? request.allowance)
  };
}
function checkOffer(planYear, lowestSilver, income, allowance) {
  const fail = (code, cause) => ({
    error: { code, text: `Affordability cannot be tested without ${cause}.` }
  });
  const yearLaw = law[planYear];
  if (yearLaw === undefined)
    return fail("unknown-year", `the affordability percentage for ${planYear}`);
  if (income === undefined)
    return fail("no-income", "an income");
  if (allowance === undefined)
    return fail("no-allowance", "an allowance");
  const found = checkIchra(yearLaw, { income: toCents(income), allowance: toCents(allowance), lowestSilver });
  return {
    allowance,
    employeeCost: fromCents(found.employeeShare),
    affordableCost: fromCents(found.limit),
    isAffordable: found.isAffordable,
    minimumAllowance: fromCents(found.minimumAllowance)
  };
}
function noteHome({ market, isAssumed, otherCounties }) {
  const notes = [...noteFictional(withoutMixing(market))];
  if (isAssumed) {
    const text = "Each ZIP code without a county is taken to be in its main county. In another, premiums may differ.";
    notes.push({ code: "main-county", text });
  }
  if (otherCounties !== undefined) {
    const text = "Some employees' ZIP codes are not listed in their counties. The counties were used; check that they are right.";
    notes.push({ code: "other-county", text });
  }
  return notes;
}
function toIchraQuote(planYear, employees, notes) {
  const tested = employees.filter(({ error }) => error === undefined);
  const failedTotal = employees.length - tested.length;
  const percent = law[planYear] && law[planYear].affordability / 100;
  const assumptions = [...notes];
  const add = (code, text) => assumptions.push({ code, text });
  if (failedTotal > 0)
    add("failed-rows", `${failedTotal} of ${employees.length} employees could not be tested.`);
  if (percent !== undefined) {
    add("affordability", `An offer is affordable if the lowest-cost silver plan for the employee alone, without tobacco and less the allowance, costs at most ${percent}% of income (26 CFR 1.36B-2(c)(5)). An employee with an affordable offer gets no premium tax credit.`);
  }
  return {
    kind: "ichra",
    planYear,
    employees,
    failedTotal,
    affordableTotal: tested.filter(({ isAffordable }) => isAffordable).length,
    minimumAllowance: tested.length === 0 ? undefined : Math.max(...tested.map((each) => each.minimumAllowance ?? 0)),
    assumptions,
    disclaimer: disclaimer2
  };
}

// ../../src/quoting/ichra.ts
var maxCounties = 1000;
var addressesPerTurn = 100;
var nextTurn = (markets) => markets.inTurns([].values());
async function quoteIchra(markets, request, group) {
  const results = request.employees.map(() => ({}));
  const byAddress = await markets.inTurns(groupByAddress(request.employees, results));
  const places = await locateAll(byAddress, markets, results);
  if (new Set(places.flatMap(({ counties }) => counties)).size > maxCounties)
    throw new Failure("invalid-body", "This census is in more than 1,000 counties. Send it in parts.");
  const notes = new Map;
  const toKey = ({ counties, isAssumed, otherCounties }) => `${counties.map(({ county }) => county)} ${isAssumed} ${otherCounties === undefined}`;
  for (const [, alike] of [...Map.groupBy(places, toKey)].sort(([a], [b]) => a < b ? -1 : 1)) {
    const members = alike.flatMap((each) => each.members);
    const { counties = [], isAssumed = false, otherCounties } = alike[0] ?? {};
    const homes = [];
    for (const county of counties)
      homes.push({
        ...county,
        isAssumed,
        otherCounties,
        market: await group.charge(county, members.length)
      });
    for (const note of homes.flatMap(noteHome))
      notes.set(note.code, note);
    await markets.inTurns(testAll(request, members, homes, results));
  }
  await nextTurn(markets);
  return toIchraQuote(group.planYear, results, [...notes.values()]);
}
function* groupByAddress(rows, results) {
  const byAddress = new Map;
  for (const [index, row] of rows.entries()) {
    const family = findIchraFault(row) ?? toFamily(row);
    if ("code" in family)
      results[index] = { error: family };
    else {
      const key = `${row.county} ${row.zipCode}`;
      const members = byAddress.get(key) ?? [];
      members.push({ index, row, employee: family.employee });
      byAddress.set(key, members);
    }
    yield;
  }
  return [...byAddress.values()];
}
async function locateAll(byAddress, markets, results) {
  const places = [];
  for (const [at, members] of byAddress.entries()) {
    if (at % addressesPerTurn === 0)
      await nextTurn(markets);
    const location = await locate(members[0]?.row ?? {}, markets);
    if (location.kind === "refused") {
      for (const { index } of members)
        results[index] = { error: { code: "unknown-place", text: location.detail } };
    } else if (location.kind === "ambiguous")
      places.push({ members, counties: location.counties, isAssumed: false });
    else
      places.push({ ...location, members, counties: toCounties(location.county) });
  }
  return places;
}
function* testAll(request, members, [home, ...others], results) {
  if (home === undefined)
    return;
  for (const { index, row, employee } of members) {
    results[index] = testEmployee(request, row, employee, [home, ...others]);
    yield;
  }
}

// ../../src/quoting/refusals.ts
function refuse2(errors) {
  if (errors.length > 0)
    throw new Failure("invalid-body", "Fix the problems listed in `errors`.", { members: { errors } });
}
function requirePlace(location) {
  if (location.kind === "found")
    return location;
  const { detail } = location;
  const members = location.kind === "refused" ? { errors: [{ pointer: `/${location.property}`, detail }] } : { errors: [{ pointer: "/county", detail }], counties: location.counties };
  throw new Failure("invalid-body", detail, { members });
}
var foreignOrg = () => new Failure("foreign-org", "You cannot read the plans of that organization here. Leave out org to use your own.");

// ../../src/quoting/group.ts
async function quoteGroup(markets, request) {
  refuse2(findGroupFaults(request));
  const group = new GroupMarkets(markets, request.planYear ?? Number(request.effectiveDate?.slice(0, 4)));
  if (request.kind === "ichra")
    return await quoteIchra(markets, request, group);
  const place = requirePlace(await locate(request, markets));
  const people = request.employees.reduce((sum, each) => sum + (each.people?.length ?? 0), 0);
  return await markets.inTurns(quoteSmallGroup(request, await group.charge(place, people), place));
}

// ../../src/plan/assistance.ts
var needsCoverage = (person) => person.needsCoverage !== false;
var isCreditEligible = (person) => person.isCreditEligible !== false;
var isSubsidized = ({ market = "individual", coverage = "medical" }) => market === "individual" && coverage === "medical";
function findAssistance(request, market, place, state, law) {
  const { people } = request;
  if (!isSubsidized(request))
    return { programs: [], enrollees: people.filter(needsCoverage), silverVariant: "01", credit: undefined };
  const found = findBasis(request, law[market.planYear], state);
  const basis = typeof found === "object" ? found : undefined;
  const day = place.day ?? `${market.planYear}-01-01`;
  const mayHaveProgram = (person) => needsCoverage(person) && isCreditEligible(person);
  const programs = people.map((person) => person.program ?? (basis && mayHaveProgram(person) ? guessProgram(person, basis, day) : "none"));
  const buyers = people.filter((person, index) => needsCoverage(person) && programs[index] === "none");
  const eligible = buyers.filter(isCreditEligible);
  const contribution = basis && findContribution(basis.law, basis);
  function findCredit() {
    if (found === undefined && request.credit === undefined)
      return;
    if (buyers.length === 0)
      return { status: "other-program", amount: 0, basis };
    if (eligible.length === 0)
      return { status: "not-eligible", amount: 0, basis };
    if (request.credit !== undefined)
      return { status: "estimated", amount: toCents(request.credit), given: "credit", basis };
    if (typeof found === "string")
      return { status: found };
    if (typeof contribution !== "object")
      return contribution && { status: contribution, amount: 0, basis };
    const subtractFrom = (premium) => Math.max(0, premium - contribution.monthly);
    if (request.benchmark !== undefined) {
      const amount = subtractFrom(toCents(request.benchmark));
      return { status: "estimated", amount, given: "benchmark", basis, contribution };
    }
    const benchmark = findBenchmark(market, place, eligible);
    if ("reason" in benchmark)
      return { status: "no-benchmark", basis, contribution, noBenchmark: benchmark };
    return { status: "estimated", amount: subtractFrom(benchmark.premium), basis, contribution, benchmark };
  }
  function findVariant(policy) {
    const qualifies = typeof contribution === "object" && policy.every((each) => eligible.includes(each));
    return findSilverVariant(policy.every(({ isTribalMember }) => isTribalMember), qualifies ? basis : undefined);
  }
  const enrollees = buyers.length > 0 ? buyers : people.filter(needsCoverage);
  const silverVariant = findVariant(enrollees);
  const separate = eligible.length > 0 ? findVariant(eligible) : silverVariant;
  const separateVariant = separate === silverVariant ? undefined : separate;
  return { programs, enrollees, silverVariant, separateVariant, credit: findCredit() };
}
function findBasis({ income, people, householdSize = people.length }, law, state) {
  if (income === undefined)
    return;
  if (law === undefined)
    return "unknown-year";
  if (law.states.medicaid[state] === undefined)
    return "unknown-state";
  return {
    law,
    state,
    householdSize,
    income: toCents(income),
    povertyLine: findPovertyLine(law.poverty, state, householdSize)
  };
}

// ../../src/plan/care-years.ts
var defaultPrices = [
  { service: "primary-care", name: "Primary care visit", price: 122 },
  { service: "specialist", name: "Specialist visit", price: 132 },
  { service: "preventive-care", name: "Preventive care", price: 94 },
  { service: "laboratory", name: "Lab test", price: 30 },
  { service: "x-ray", name: "X-ray", price: 63 },
  { service: "physical-therapy", name: "Physical therapy visit", price: 83 },
  { service: "emergency-room", name: "Emergency room visit", price: 742 },
  { service: "ambulance", name: "Ambulance ride", price: 944 },
  { service: "generic-drugs", name: "Generic prescription", price: 10 },
  { service: "insulin", name: "Insulin, priced as a preferred brand drug", price: 240 },
  { service: "childbirth", name: "Childbirth, with professional and facility fees", price: 11070 }
];
var findDefaultPrice = (code) => defaultPrices.find(({ service }) => service === code)?.price;
var careYears = {
  low: {
    label: "Little care",
    care: [
      { service: "preventive-care", count: 1 },
      { service: "primary-care", count: 1 },
      { service: "generic-drugs", count: 2 }
    ]
  },
  medium: {
    label: "Some care",
    care: [
      { service: "preventive-care", count: 1 },
      { service: "primary-care", count: 4 },
      { service: "specialist", count: 3 },
      { service: "laboratory", count: 6 },
      { service: "x-ray", count: 1 },
      { service: "generic-drugs", count: 12 }
    ]
  },
  high: {
    label: "A lot of care",
    care: [
      { service: "primary-care", count: 6 },
      { service: "specialist", count: 10 },
      { service: "laboratory", count: 15 },
      { service: "x-ray", count: 3 },
      { service: "generic-drugs", count: 24 },
      { service: "preferred-brand-drugs", count: 12, price: 240 },
      { service: "emergency-room", count: 1 },
      { service: "hospital-stay", count: 1, days: 3, price: 15000 }
    ]
  },
  diabetes: {
    label: "Managing type 2 diabetes",
    care: [
      { service: "primary-care", count: 8, price: 90 },
      { service: "specialist", count: 2, price: 150 },
      { service: "laboratory", count: 8, price: 15 },
      { service: "insulin", count: 13 },
      { service: "generic-drugs", count: 31, price: 12 },
      { service: "medical-equipment", count: 26, price: 30 },
      { service: "preventive-care", count: 4, price: 40 }
    ]
  },
  birth: {
    label: "Having a baby",
    care: [
      { service: "laboratory", count: 20, price: 58 },
      { service: "x-ray", count: 2, price: 172 },
      { service: "preventive-care", count: 2, price: 24 },
      { service: "childbirth", count: 1, days: 2 },
      { service: "generic-drugs", count: 2, price: 5 }
    ]
  }
};
function listUses({ careYear, care = [] }) {
  const named = careYear === undefined ? [] : careYears[careYear].care;
  return [...named, ...care].map(({ service, count = 1, days = 1, price = findDefaultPrice(service) }) => {
    if (price === undefined)
      throw new RangeError("Care without a price must be refused before it is quoted.");
    return {
      service: service === "insulin" ? "preferred-brand-drugs" : service,
      count,
      days,
      price: toCents(price)
    };
  });
}

// ../../src/json/depth.ts
var maxJsonDepth = 64;
var quote = 34;
var colon = 58;
var backslash = 92;
var openBrace = 123;
var braceBit = 32;
var close = 125;
function isNestedDeeperThan(maxDepth, text) {
  if (count(text, "[") + count(text, "{") <= maxDepth)
    return false;
  return measureJson(text).depth > maxDepth;
}
function hasMembers(members, text) {
  const possible = separators.reduce((sum, separator) => sum + count(text, separator), 0);
  return possible === members || measureJson(text).members === members;
}
var separators = ['":', " :", "\t:", `
:`, "\r:"];
function count(text, part) {
  let found = 0;
  for (let at = text.indexOf(part);at !== -1; at = text.indexOf(part, at + 1))
    found += 1;
  return found;
}
function measureJson(text) {
  let open = 0;
  let depth = 0;
  let members = 0;
  for (let index = 0;index < text.length; index += 1) {
    const code = text.charCodeAt(index);
    if (code === quote)
      index = findEndOfString(text, index);
    else if (code === colon)
      members += 1;
    else if ((code | braceBit) === openBrace) {
      open += 1;
      if (open > depth)
        depth = open;
    } else if ((code | braceBit) === close)
      open -= 1;
  }
  return { depth, members };
}
function findEndOfString(text, start) {
  let end = start;
  for (;; ) {
    end = text.indexOf('"', end + 1);
    if (end === -1)
      return text.length;
    let content = end;
    while (text.charCodeAt(content - 1) === backslash)
      content -= 1;
    if ((end - content) % 2 === 0)
      return end;
  }
}

// ../../src/plan/cost-sharing.ts
var money = new Intl.NumberFormat("en-US", {
  style: "currency",
  currency: "USD",
  trailingZeroDisplay: "stripIfInteger"
});
var percent = new Intl.NumberFormat("en-US", { style: "percent", maximumFractionDigits: 2 });
var toMoney = (amount) => amount === undefined ? "–" : money.format(amount);

// ../../src/plan/quote-subsidy.ts
var dollars = (cents) => toMoney(fromCents(cents));
function toSubsidy(credit, silverVariant, givenBenchmark) {
  const { status, amount, basis, contribution, benchmark, noBenchmark } = credit;
  const incomeLimit = basis && findIncomeLimit(basis.law, basis);
  return {
    status,
    reason: noBenchmark?.reason,
    detail: describe(credit),
    credit: amount && fromCents(amount),
    benchmark: credit.given === "benchmark" ? givenBenchmark : benchmark && fromCents(benchmark.premium),
    benchmarkPlan: benchmark?.plan.objectId,
    silverPlanCount: benchmark?.planCount,
    issuerCount: benchmark?.issuerCount,
    povertyLine: basis && fromCents(basis.povertyLine),
    povertyPercent: basis && toPovertyPercent(basis),
    incomeLimit: incomeLimit && fromCents(incomeLimit),
    applicablePercentage: contribution && contribution.applicablePercentage / 100,
    yearlyContribution: contribution && fromCents(contribution.yearly),
    monthlyContribution: contribution && fromCents(contribution.monthly),
    silverVariant,
    silverVariantLabel: variantLabels[silverVariant],
    steps: listSteps(credit)
  };
}
var statusDetails = {
  "income-too-low": "There is no premium tax credit below 100% of the poverty line. Ask your state about Medicaid, which has other ways to qualify.",
  "income-too-high": "There is no premium tax credit above 400% of the poverty line in this year.",
  "other-program": "Everyone probably qualifies for Medicaid, CHIP, Medicare or a state program, so plans are shown at full price.",
  "not-eligible": "Nobody in this quote can get a premium tax credit, so plans are shown at full price.",
  "unknown-year": "The tax credit figures for this year are not known here, so plans are shown at full price.",
  "unknown-state": "The premium tax credit is calculated only for the 50 states and DC, so plans are shown at full price."
};
var noBenchmarkDetails = {
  "undeclared-market": "the stored plans are not known to include all of this state's silver plans",
  "missing-plan": "a plan that belongs to this market is missing or has no rates",
  "no-silver-plan": "no silver plan is sold to these people here",
  "no-dental-plan": "it includes children's dental care, and no dental plan for children is stored here",
  "needs-zip-code": "it differs within this county. Add your ZIP code",
  "unknown-rate": "a plan has no known rate for these people on this date",
  "unknown-ehb-share": "a plan does not state the share of its premium that pays for essential health benefits",
  "unknown-child-dental": "a silver plan has no benefits stored, so its children's dental coverage is unknown"
};
function describe({ status, amount = 0, given, noBenchmark }) {
  if (status !== "estimated" && status !== "no-benchmark")
    return statusDetails[status];
  if (noBenchmark !== undefined) {
    const plan = noBenchmark.objectId === undefined ? "" : ` (${noBenchmark.objectId})`;
    return `You may qualify for a tax credit, but plans are shown at full price. The benchmark premium is unknown because ${noBenchmarkDetails[noBenchmark.reason]}${plan}.`;
  }
  if (given === "credit")
    return `Premiums reflect the tax credit of ${dollars(amount)} a month that you entered.`;
  if (amount === 0)
    return "Your tax credit is $0, because the benchmark plan costs no more than you are expected to pay.";
  return `You may get a tax credit of ${dollars(amount)} a month toward a plan.`;
}
var countOf = (count, noun) => `${count} ${noun}${count === 1 ? "" : "s"}`;
function listSteps({ amount, given, basis, contribution, benchmark }) {
  if (basis === undefined)
    return [];
  const steps = [
    {
      text: `The poverty line for a household of ${basis.householdSize} is ${dollars(basis.povertyLine)}.`,
      source: basis.law.poverty.source
    },
    {
      text: `Your income is ${toPovertyPercent(basis)}% of that, without decimals.`,
      source: "IRS Form 8962, line 5"
    }
  ];
  if (contribution === undefined)
    return steps;
  steps.push({
    text: `You are expected to pay ${contribution.applicablePercentage / 100}% of your income toward the benchmark plan.`,
    source: basis.law.bandsSource
  }, {
    text: `That is ${dollars(contribution.yearly)} a year, or ${dollars(contribution.monthly)} a month.`,
    source: "IRS Form 8962, lines 8a and 8b"
  });
  if (benchmark !== undefined) {
    const { plan, premium, childDental, planCount, issuerCount } = benchmark;
    const dental = childDental === 0 ? "" : `, including ${dollars(childDental)} for a children's dental plan`;
    steps.push({
      text: `The benchmark is ${plan.planName ?? plan.objectId}, chosen from ${countOf(planCount, "silver plan")} of ${countOf(issuerCount, "insurer")}. Its essential health benefits cost ${dollars(premium)} a month${dental}.`,
      source: "26 CFR 1.36B-3(f) and (j)"
    });
  }
  if (amount !== undefined) {
    const from = given === "benchmark" ? "the benchmark that you entered" : "the benchmark";
    steps.push({
      text: `Your credit is ${from} minus your share, but at least $0: ${dollars(amount)} a month.`,
      source: "26 CFR 1.36B-3(d)"
    });
  }
  return steps;
}

// ../../src/plan/quote-notes.ts
var nearLimit = 0.1;
function listAssumptions2(quoted) {
  const { request, market, county } = quoted;
  const notes = [
    ...noteFictional(market),
    ...noteCounty(county),
    ...request.market === "small-group" ? noteSmallGroupPlans(market, county) : []
  ];
  for (const [code, text] of [...noteCredit(quoted), ...notePeople(quoted), ...notePlans(quoted)])
    notes.push({ code, text });
  return notes;
}
function* noteCredit(quoted) {
  const { request, market, county, law } = quoted;
  const { credit } = quoted.assistance;
  if (!isSubsidized(request))
    return yield ["no-credit", "No tax credit is applied to dental or small-group plans."];
  if (credit === undefined)
    return yield ["no-income", "These are full prices. Add your income to see whether you get a tax credit."];
  yield [
    "credit-eligibility",
    "A tax credit requires an eligible immigration status, a joint tax return if you are married, and no affordable offer of coverage from an employer."
  ];
  yield* noteIncomeLimit(quoted, credit);
  if (credit.given === "credit" && credit.basis === undefined) {
    const cause = request.income === undefined ? "without your income" : "for this year or state";
    yield [
      "no-cost-sharing-reductions",
      `Cost-sharing reductions cannot be calculated ${cause}. Your deductible and copays may be lower than shown.`
    ];
  }
  if (request.exchange === "off" || request.exchange === "any")
    yield ["off-exchange", "Off-exchange plans get no tax credit or cost-sharing reductions."];
  if (law[market.planYear]?.states.withOwnSubsidies.includes(county.state))
    yield ["state-subsidy", "Your state has subsidies of its own, which are not included."];
}
function* noteIncomeLimit({ request, market, place, county, law }, { basis, status, amount, given }) {
  const limit = basis && findIncomeLimit(basis.law, basis);
  if (basis === undefined || limit === undefined || status === "not-eligible" || status === "other-program")
    return;
  const distance = Math.abs(basis.income - limit);
  if (distance > nearLimit * limit)
    return;
  if (basis.income <= limit) {
    const where = distance === 0 ? "exactly at" : `${dollars(distance)} under`;
    const stake = amount ? `your whole credit of ${dollars(amount)} a month` : "any tax credit";
    yield [
      "near-income-limit",
      `Your income is ${where} the limit. Above ${dollars(limit)}, you would lose ${stake}. A credit that turns out to be too high must be repaid in full with your taxes.`
    ];
    return;
  }
  const atLimit = findAssistance({ ...request, income: fromCents(limit) }, market, place, county.state, law).credit?.amount;
  const stake = atLimit === undefined || given === "credit" ? "you may get a tax credit" : `your credit would be ${dollars(atLimit)} a month`;
  yield [
    "over-income-limit",
    `Your income is ${dollars(distance)} over the limit. At ${dollars(limit)}, ${stake}. The income that counts is after deductions such as IRA and HSA contributions.`
  ];
}
function* notePeople({ request, market, place, assistance, household }) {
  const { enrollees, programs, separateVariant, credit } = assistance;
  const guess = (person, day) => person.program ?? (credit?.basis ? guessProgram(person, credit.basis, day) : "none");
  const ineligible = credit === undefined ? [] : enrollees.filter((each) => !isCreditEligible(each));
  if (enrollees.length < request.people.filter(needsCoverage).length) {
    yield [
      "other-program",
      "Premiums and care leave out people who probably qualify for Medicaid, CHIP, Medicare or a state program. Those programs decide who qualifies."
    ];
  }
  const lastDay = `${market.planYear}-12-31`;
  if (request.people.some((each, at) => programs[at] === "state-program" && guess(each, lastDay) === "none")) {
    yield [
      "program-ends",
      "The income limit of your state's program falls later in this year, and your income is above the new one. For coverage from then on, add its start date."
    ];
  }
  if (!request.people.every(needsCoverage)) {
    yield [
      "needs-no-coverage",
      "Premiums and care leave out people who need no coverage. They still count toward the size of your household."
    ];
  }
  if (ineligible.length > 0) {
    yield [
      "not-credit-eligible",
      "Premiums include people who can't get a tax credit, but the credit does not. That applies after declining affordable coverage from an employer, after losing Medicaid under the work requirement, and from 2027 to noncitizens other than green-card holders, Cuban and Haitian entrants, and COFA migrants."
    ];
  }
  if (ineligible.some((each) => guess(each, place.day ?? lastDay) !== (each.program ?? "none"))) {
    yield [
      "may-have-program",
      "By age and income, someone who can't get a tax credit might still qualify for Medicaid, CHIP, Medicare or a state program. Ask before you buy a plan for them."
    ];
  }
  if (separateVariant !== undefined) {
    yield [
      "separate-policies",
      `Sharing a policy with someone who can't get a tax credit costs you cost-sharing reductions. On a separate policy, the others would keep "${variantLabels[separateVariant]}".`
    ];
  }
  if (enrollees.filter(({ age }) => age >= independentAge).length > 2) {
    yield [
      "one-family",
      "Everyone is quoted as one family with one deductible, although more than two people are 26 or older. Quote separate families separately, and employees as a group."
    ];
  }
  if (household.singles > 0 && hasTiers(market)) {
    yield [
      "single-policies",
      "In plans priced by family tier, a third adult or a dependent of 26 or older needs a single policy. Its premium is included, but its separate deductible is not."
    ];
  }
}
function* notePlans({ request, assistance, hidesCatastrophic }) {
  if (hidesCatastrophic) {
    yield [
      "catastrophic-exemption",
      "Catastrophic plans are sold here, too. From age 30, they require a hardship or affordability exemption, which the Marketplace decides."
    ];
  }
  if (request.market === "small-group" && request.effectiveDate === undefined) {
    yield [
      "first-quarter",
      "Small-group rates can change each quarter. These are the first rates of the year, so coverage that starts later may cost more."
    ];
  }
  if (assistance.enrollees.some((each) => listUses(each).length > 0)) {
    yield [
      "care",
      "Care is priced in network and in the order given, with 12 months of premiums. Of the limits on a benefit, only visits per year are applied. Actual prices vary."
    ];
  }
}

// ../../src/plan/quote.ts
var defaultLimit2 = 20;
var maxLeftOut2 = 100;
var disclaimer3 = "This is an estimate, not an offer of coverage or an eligibility determination. The Marketplace decides your tax credit, and the insurer your premium and benefits. Check the Summary of Benefits and Coverage before you enroll.";
function quote2(request, stored, county, law2 = law) {
  const market = withoutMixing(stored);
  const { zipCode, people, filter = {}, include = [], offset = 0, limit = defaultLimit2 } = request;
  const place = { county: market.county, zipCode, day: request.effectiveDate };
  const assistance = findAssistance(request, market, place, county.state, law2);
  const { programs, enrollees, silverVariant, credit } = assistance;
  const found = findOffers(request, market, place, assistance);
  const { offers, leftOut, household } = found;
  const care = enrollees.map(listUses);
  const conditions = toConditions(filter, household.size);
  const matching = sortOffers(filterOffers(offers, conditions), request.sort, care);
  return {
    planYear: market.planYear,
    county: market.county,
    countyName: county.name,
    state: county.state,
    needsZipCode: zipCode === undefined && isDivided(market),
    subsidy: credit && toSubsidy(credit, silverVariant, request.benchmark),
    people: people.map((person, index) => ({
      program: programs[index] ?? "none",
      isQuoted: enrollees.includes(person)
    })),
    familyTier: hasTiers(market) ? household.tier : undefined,
    items: matching.slice(offset, offset + limit).map((offer) => toItem(offer, care, request.services)),
    total: matching.length,
    leftOut: leftOut.sort((a, b) => a.plan.objectId < b.plan.objectId ? -1 : 1).slice(0, maxLeftOut2).map(({ plan: { objectId, planName, issuer }, reason }) => ({ objectId, planName, issuer, reason })),
    leftOutTotal: leftOut.length,
    facets: include.includes("facets") ? countFacets(offers, conditions) : undefined,
    careYears: include.includes("careYears") ? pricedCareYears : undefined,
    defaultPrices: include.includes("careYears") ? defaultPrices : undefined,
    assumptions: listAssumptions2({ request, market, place, county, law: law2, assistance, ...found }),
    disclaimer: disclaimer3
  };
}
function isOfKind({ kind }, request) {
  const { market = "individual", coverage = "medical" } = request;
  return kind.market === market && kind.isDental === (coverage === "dental");
}
var isDivided = oncePerMarket(({ cards, county }) => cards.some(({ rates }) => rates.some((each) => coversPartOf(each, county))));
var pricedCareYears = Object.entries(careYears).map(([name, { label, care }]) => ({
  name,
  label,
  care: care.map((each) => ({ ...each, price: each.price ?? findDefaultPrice(each.service) }))
}));

// ../../src/plan/quote-faults.ts
var maxCareEntries = 100;
function findQuoteFaults(request) {
  const { people, householdSize, income, benchmark, credit, planYear, effectiveDate } = request;
  const faults = [];
  const add = (pointer, detail) => faults.push({ pointer, detail });
  if (householdSize !== undefined && householdSize < people.length) {
    add("/householdSize", "must be at least the number of people; quote separate tax households separately");
  }
  if (!people.some(needsCoverage))
    add("/people", "must have at least one person who needs coverage");
  if (benchmark !== undefined && income === undefined)
    add("/income", "is required together with benchmark");
  if (request.previousIncome !== undefined) {
    if (income === undefined)
      add("/income", "is required together with previousIncome");
    if (request.currentPlan === undefined)
      add("/currentPlan", "is required together with previousIncome");
  }
  if (benchmark !== undefined && credit !== undefined)
    add("/credit", "cannot be combined with benchmark; send only one");
  if (planYear !== undefined && effectiveDate !== undefined && !effectiveDate.startsWith(`${planYear}-`)) {
    add("/effectiveDate", "must be in planYear");
  }
  for (const role of ["self", "spouse"]) {
    if (people.filter(({ relationship }) => relationship === role).length > 1) {
      add("/people", `must have at most one person whose relationship is "${role}"`);
    }
  }
  if (people.flatMap(({ care = [] }) => care).length > maxCareEntries) {
    add("/people", `must have at most ${maxCareEntries} entries of care in all`);
  }
  for (const [index, { care = [] }] of people.entries()) {
    for (const [entry, { service, price }] of care.entries()) {
      if ((price ?? findDefaultPrice(service)) !== undefined)
        continue;
      add(`/people/${index}/care/${entry}/price`, "is required, because this service has no default price");
    }
  }
  return faults;
}

// ../../src/plan/renewal-notes.ts
var minParentYears = 15;
function knowsCredit(offer, { isCreditKnown }) {
  return !offer.canGetCredit || isCreditKnown && !(offer.lacksEhbShare && offer.credit === 0);
}
function describeRenewal(status, current, next, year) {
  const name = current.planName ?? toPlanId(current);
  const nextName = next && (next.planName ?? toPlanId(next));
  const details = {
    "same-plan": `${name} continues in ${year}${nextName === name ? "" : ` as ${nextName}`}.`,
    "other-plan": `In ${year}, ${nextName} replaces ${nextName === name ? "your plan of the same name" : name}.`,
    "other-insurer": `In ${year}, ${nextName} from another insurer replaces ${name}. Check that your doctors and drugs are covered.`,
    ended: `${name} ends where you live, and no plan replaces it. Choose a new plan for ${year}.`,
    "not-stored": `No ${year} successor to ${name} is stored here. That does not mean the plan ends: check your renewal notice.`,
    ambiguous: `More than one ${year} plan is listed as the successor to ${name}. Check your renewal notice.`,
    "needs-zip-code": `What happens to ${name} in ${year} differs within this county. Add your ZIP code.`,
    "not-offered": `The ${year} successor to ${name} is not offered to your household, for example because of an age limit. Check your renewal notice, or choose a new plan.`,
    "unknown-premium": `${name} renews as ${nextName}, but its ${year} premium for your household is unknown.`
  };
  return details[status];
}
function noteYear(offer, year) {
  const { planYear } = year.market;
  if (offer === undefined) {
    const text = year.assistance.enrollees.length === 0 ? `There is no ${planYear} premium, because no one who needs coverage had been born yet.` : `Your ${planYear} premium is unknown, because no stored rate fits your household and address in that year.`;
    return [{ code: "unknown-premium", text }];
  }
  if (!knowsCredit(offer, year)) {
    const text = `Your ${planYear} tax credit cannot be calculated, so only the premium before the credit is known.`;
    return [{ code: "unknown-credit", text }];
  }
  const notes = (listNotes(offer, undefined) ?? []).map(({ code, text }) => ({
    code,
    text: `${planYear}: ${text}`
  }));
  const { credit, silverVariant } = year.assistance;
  if (credit?.amount === 0) {
    const { detail } = toSubsidy(credit, silverVariant, undefined);
    return [...notes, { code: "no-credit", text: `${planYear}: ${detail}` }];
  }
  if (offer.plan.kind.variant !== "00" || !credit?.amount)
    return notes;
  const text = `The ${planYear} plan is off-exchange, so it gets no tax credit.`;
  return [...notes, { code: "off-exchange", text }];
}
function noteVariant({ kind }, { market, assistance }) {
  const { variant = "01" } = kind;
  if (variant === "00" || variant === "01" || variant === chooseVariant(kind, assistance.silverVariant))
    return [];
  const text = `Your ${market.planYear} plan is "${variantLabels[variant]}", which does not match the income and household used here. Your actual credit probably differed.`;
  return [{ code: "other-variant", text }];
}
function noteHousehold(before, now) {
  const notes = [];
  const add = (code, text) => notes.push({ code, text });
  const [last, next] = [before.market.planYear, now.market.planYear];
  const { income, previousIncome } = now.request;
  const sameIncome = income !== undefined && previousIncome === undefined ? ", with the same income" : "";
  add("year-younger", `Amounts for ${last} assume that everyone was a year younger${sameIncome}.`);
  if (!before.request.people.every(needsCoverage))
    add("same-coverage", `Amounts for ${last} leave out the people who need no coverage in ${next}.`);
  if (before.assistance.credit !== undefined && !before.assistance.enrollees.every(isCreditEligible)) {
    add("same-eligibility", `Amounts for ${last} assume that whoever can't get a tax credit in ${next} had none then, either. If they had one, you paid less than shown.`);
  }
  const { enrollees } = now.assistance;
  const agesBefore = before.assistance.enrollees.map(({ age }) => age);
  const agesNow = enrollees.map(({ age }) => age);
  if (agesBefore.length > 0 && agesBefore.map((age) => age + 1).join() !== agesNow.join()) {
    add("different-people", `The premiums cover different people, because of a birth or a public program such as Medicaid or Medicare. Ages in ${last}: ${agesBefore.join(", ")}. In ${next}: ${agesNow.join(", ")}.`);
  }
  const unstated = Math.max(...agesNow) >= independentAge + minParentYears ? "dependent" : "self";
  if (enrollees.some(({ age, relationship = unstated }) => age === independentAge && relationship === "dependent")) {
    add("turns-26", `A child who has turned 26 usually needs a policy of their own, but is included in the ${next} premium.`);
  }
  if (agesNow.includes(medicareAge)) {
    add("turns-65", `Someone who has turned 65 usually moves to Medicare, but is included in the ${next} premium.`);
  }
  return notes;
}

// ../../src/plan/year-earlier.ts
function toYearEarlier(request) {
  const { benchmark, credit, currentPlan, previousIncome, ...kept } = request;
  const { planYear, effectiveDate, householdSize } = request;
  const people = request.people.filter(({ age }) => age > 0).map(toYounger);
  const newborns = request.people.length - people.length;
  return {
    ...kept,
    people,
    ...planYear !== undefined && { planYear: planYear - 1 },
    ...effectiveDate !== undefined && { effectiveDate: toDayYearEarlier(effectiveDate) },
    ...householdSize !== undefined && { householdSize: householdSize - newborns },
    ...previousIncome !== undefined && { income: previousIncome },
    hasCatastrophicExemption: true
  };
}
function toYounger({ age, program, isPregnant, ...person }) {
  const isNewToMedicare = program === "medicare" && age === medicareAge;
  return { ...person, age: age - 1, ...program !== undefined && !isNewToMedicare && { program } };
}
var toDayYearEarlier = (day) => `${Number(day.slice(0, 4)) - 1}${day.slice(4).replace("-02-29", "-02-28")}`;

// ../../src/plan/renewal.ts
function renew(request, currentPlan, markets, law2 = law) {
  const toYear = (asked, stored) => {
    const market = withoutMixing(stored);
    const place = { county: market.county, zipCode: asked.zipCode, day: asked.effectiveDate };
    const assistance = findAssistance(asked, market, place, markets.state, law2);
    const { credit } = assistance;
    const isCreditKnown = credit === undefined ? request.credit === undefined : credit.amount !== undefined;
    return { request: asked, market, place, assistance, isCreditKnown };
  };
  const before = toYear(toYearEarlier(request), markets.before);
  const now = toYear(request, markets.now);
  const current = findCurrentCard(currentPlan, before);
  if (current === undefined)
    return { fault: explainUnknownPlan(currentPlan, before.market.planYear) };
  if (!isOfKind(current.plan, request)) {
    return { fault: "is another kind of plan than this quote is for; send its coverage and market" };
  }
  const previous = priceCurrentPlan(current, before);
  const { status, plan, offer } = findNextPlan(current.plan, now, markets.crosswalk);
  const { credit, silverVariant } = before.assistance;
  return {
    status,
    detail: describeRenewal(status, current.plan, plan, now.market.planYear),
    ...plan && { ...toNames(plan), ...toPrices(offer, now) },
    previous: {
      planYear: before.market.planYear,
      ...toNames(current.plan),
      ...toPrices(previous, before),
      subsidy: previous && credit && toSubsidy(credit, silverVariant, undefined)
    },
    notes: [
      ...noteYear(previous, before),
      ...noteVariant(current.plan, before),
      ...offer ? noteYear(offer, now) : [],
      ...noteHousehold(before, now)
    ]
  };
}
function listPreviousPlans(request, before) {
  return listPlansOnce(withoutMixing(before)).filter((plan) => isOfKind(plan, request)).map((plan) => ({ ...toNames(plan), objectId: toIdOfAllVariants(plan), metalLevel: plan.metalLevel }));
}
var listPlansOnce = oncePerMarket(({ cards }) => {
  const byId = groupBy(cards.map(({ plan }) => plan).sort((a, b) => a.objectId < b.objectId ? -1 : 1), toIdOfAllVariants);
  return [...byId.values()].flatMap((all) => all.find(({ kind }) => kind.variant === "01") ?? all[0] ?? []);
});
var toIdOfAllVariants = ({ objectId, kind }) => kind.variant === undefined ? objectId : withoutVariant(objectId);
function findCurrentCard(currentPlan, before) {
  const { request, market, place } = before;
  const exact = market.cards.filter(({ plan }) => plan.objectId === currentPlan);
  const cards = exact.length > 0 ? exact : market.cards.filter(({ plan }) => toIdOfAllVariants(plan) === currentPlan);
  const chosen = offerOneOf(cards, before, request.exchange === "off")?.plan;
  const card = cards.find(({ plan }) => plan === chosen) ?? cards[0];
  const isElsewhere = card && priceCard(card, place, toHousehold(request.people)) === "sold-elsewhere";
  return isElsewhere ? undefined : card;
}
function explainUnknownPlan(currentPlan, year) {
  const statedYear = parseObjectId(currentPlan)?.planYear ?? year;
  if (statedYear !== year)
    return `must be a plan of ${year}, the year before the quoted one`;
  return `is not among the stored ${year} plans for this county and ZIP code; include previousPlans to list the county's plans`;
}
function offerOneOf(cards, { request, market, place, assistance }, prefersOffExchange) {
  const isOff = prefersOffExchange && cards.some(({ plan }) => plan.kind.variant === "00");
  const exchange = isOff ? "off" : "any";
  const { offers, leftOut } = findOffers({ ...request, exchange }, { ...market, cards }, place, assistance);
  return offers[0] ?? leftOut[0];
}
function priceCurrentPlan(card, before) {
  if (before.assistance.enrollees.length === 0)
    return;
  const assistance = { ...before.assistance, silverVariant: card.plan.kind.variant ?? "01" };
  const found = offerOneOf([card], { ...before, assistance }, false);
  return found && "premium" in found ? found : undefined;
}
function findNextPlan(current, now, crosswalk) {
  const successor = findSuccessor(crosswalk, toPlanId(current), now.place);
  const { request, market, assistance } = now;
  const household = toHousehold(assistance.enrollees, request.market);
  const hasAgedOff = !isOfferedTo(current, household, { county: market.county }, request.hasCatastrophicExemption);
  let planId = hasAgedOff ? successor.ageOffPlanId : undefined;
  if (planId === undefined) {
    if (successor.kind !== "plan")
      return { status: successor.kind };
    planId = successor.planId;
  }
  const cards = market.cards.filter(({ plan }) => toPlanId(plan) === planId);
  if (cards.length === 0)
    return { status: "not-stored" };
  const found = offerOneOf(cards, now, current.kind.variant === "00" || request.exchange === "off");
  if (found === undefined)
    return { status: "not-offered" };
  const { plan } = found;
  if ("reason" in found) {
    return found.reason === "needs-zip-code" ? { status: found.reason } : { status: "unknown-premium", plan };
  }
  return { status: compareIds(toPlanId(current), toPlanId(plan)), plan, offer: found };
}
function compareIds(before, now) {
  if (before === now)
    return "same-plan";
  const [first, second] = [before, now].map((id) => /^\d{5}(?=[A-Z]{2})/.exec(id)?.[0]);
  return first === second ? "other-plan" : "other-insurer";
}
var toNames = ({ objectId, planName, issuer }) => ({ objectId, planName, issuer });
function toPrices(offer, year) {
  if (offer === undefined)
    return {};
  const premium = fromCents(offer.premium);
  if (!knowsCredit(offer, year))
    return { premium };
  return { premium, credit: fromCents(offer.credit), netPremium: fromCents(netPremium(offer)) };
}

// ../../src/quoting/household.ts
var maxYearsTried = 3;
async function quoteHousehold(markets, request) {
  refuse2(findQuoteFaults(request));
  const place = requirePlace(await locate(request, markets));
  const planYear = findStatedYear(request) ?? await findDefaultYear(markets, place.county, request);
  const market = await readMarket(markets, place, planYear);
  const readBefore = () => readMarket(markets, place, planYear - 1);
  let renewal;
  if (request.currentPlan !== undefined) {
    const { state } = place;
    const both = {
      state,
      now: market,
      before: await readBefore(),
      crosswalk: await markets.crosswalk(state, planYear)
    };
    const found = renew(request, request.currentPlan, both);
    if ("fault" in found)
      refuse2([{ pointer: "/currentPlan", detail: found.fault }]);
    else
      renewal = found;
  }
  const previousPlans = request.include?.includes("previousPlans") ? listPreviousPlans(request, await readBefore()) : undefined;
  return { ...quote2(request, market, place), renewal, previousPlans };
}
function findStatedYear({ effectiveDate, planYear, currentPlan = "" }) {
  if (effectiveDate !== undefined)
    return Number(effectiveDate.slice(0, 4));
  const currentYear = parseObjectId(currentPlan)?.planYear;
  return planYear ?? (currentYear === undefined ? undefined : currentYear + 1);
}
async function findDefaultYear(markets, county, request) {
  const years = await markets.years(county);
  let fictionalYear;
  for (const year of years.slice(0, maxYearsTried)) {
    const cards = await markets.cards(county, year);
    if (cards.some(({ plan }) => !plan.isFictional && isOfKind(plan, request)))
      return year;
    if (cards.every(({ plan }) => plan.isFictional))
      fictionalYear ??= year;
  }
  return fictionalYear ?? years[0] ?? new Date().getUTCFullYear();
}

// ../../src/plan/states.ts
var states = {
  AL: "Alabama",
  AK: "Alaska",
  AZ: "Arizona",
  AR: "Arkansas",
  CA: "California",
  CO: "Colorado",
  CT: "Connecticut",
  DE: "Delaware",
  DC: "District of Columbia",
  FL: "Florida",
  GA: "Georgia",
  HI: "Hawaii",
  ID: "Idaho",
  IL: "Illinois",
  IN: "Indiana",
  IA: "Iowa",
  KS: "Kansas",
  KY: "Kentucky",
  LA: "Louisiana",
  ME: "Maine",
  MD: "Maryland",
  MA: "Massachusetts",
  MI: "Michigan",
  MN: "Minnesota",
  MS: "Mississippi",
  MO: "Missouri",
  MT: "Montana",
  NE: "Nebraska",
  NV: "Nevada",
  NH: "New Hampshire",
  NJ: "New Jersey",
  NM: "New Mexico",
  NY: "New York",
  NC: "North Carolina",
  ND: "North Dakota",
  OH: "Ohio",
  OK: "Oklahoma",
  OR: "Oregon",
  PA: "Pennsylvania",
  RI: "Rhode Island",
  SC: "South Carolina",
  SD: "South Dakota",
  TN: "Tennessee",
  TX: "Texas",
  UT: "Utah",
  VT: "Vermont",
  VA: "Virginia",
  WA: "Washington",
  WV: "West Virginia",
  WI: "Wisconsin",
  WY: "Wyoming",
  AS: "American Samoa",
  GU: "Guam",
  MP: "Northern Mariana Islands",
  PR: "Puerto Rico",
  VI: "U.S. Virgin Islands"
};

// ../../src/places/spelling.ts
var abbreviations = new Map([
  ["st", "saint"],
  ["ste", "sainte"],
  ["ft", "fort"],
  ["mt", "mount"]
]);
function toWords(text) {
  const plain = text.normalize("NFKD").replaceAll(/[\p{M}'’.]/gu, (mark) => mark === "." ? " " : "");
  return plain.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
}
var toKey = (words) => words.map((word) => abbreviations.get(word) ?? word).join("");

// ../../src/places/match-places.ts
function readZipCode(text) {
  const [, digits] = /(?<!\d)(\d{3,5}|\d{8,9})(?:[- ]\d{0,4})?$/.exec(dropCountry(text).join(" ")) ?? [];
  if (digits === undefined)
    return;
  return (digits.length > 5 ? digits.slice(0, -4) : digits).padStart(5, "0");
}
function dropCountry(text) {
  const words = toWords(text);
  return words.length > 1 && ["us", "usa"].includes(words.at(-1) ?? "") ? words.slice(0, -1) : words;
}
async function matchPlaces(atlas, text) {
  const zipCode = readZipCode(text);
  const words = dropCountry(text);
  const zipCodes = await atlas.zipCodes(zipCode ?? toKey(words));
  const places = zipCode === undefined ? matchNames(zipCodes, words) : [
    ...matchZipCode(zipCodes, zipCode, await findCensusCounties(atlas, zipCode)),
    ...matchFipsCode(words)
  ];
  const unique = new Map;
  for (const place of places)
    if (!unique.has(place.county))
      unique.set(place.county, place);
  return [...unique.values()];
}
function matchZipCode(zipCodes, zipCode, censusCounties) {
  const city = zipCodes.findCity(zipCode);
  const main = city?.counties ?? [];
  const listed = censusCounties.length > 0 ? censusCounties : main;
  return listed.toSorted((a, b) => Number(main.includes(b)) - Number(main.includes(a))).map((county) => ({ ...county, ...city && { city: city.name }, zipCode }));
}
function matchFipsCode(words) {
  const code = words.join(" ");
  return /^\d{4,5}$/.test(code) ? toCounties(code.padStart(5, "0")) : [];
}
var maxStateWords = 3;
function matchNames(zipCodes, words) {
  const matches = matchName(zipCodes, toKey(words));
  for (let count = 1;count <= maxStateWords && count < words.length; count += 1) {
    const wanted = findStates(words.slice(-count).join(""));
    if (wanted.length === 0)
      continue;
    const named = matchName(zipCodes, toKey(words.slice(0, -count)));
    matches.push(...named.filter(({ place }) => wanted.includes(place.state)));
  }
  return matches.toSorted((a, b) => Number(b.isWhole) - Number(a.isWhole) || b.size - a.size).map(({ place }) => place);
}
function findStates(text) {
  const code = text.toUpperCase();
  if (Object.hasOwn(states, code))
    return [code];
  return Object.entries(states).filter(([, name]) => toWords(name).join("").startsWith(text)).map(([each]) => each);
}
var kinds = ["", "county", "co", "parish", "borough", "censusarea", "municipio"];
var countyKeys;
function listKeys({ name }) {
  const full = name.slice(0, -", XX".length);
  const short = toKey(toWords(full.replace(/ (?:County|Parish|city)$/, "")));
  if (full.endsWith(" city"))
    return [short, `${short}city`, `cityof${short}`];
  return kinds.map((kind) => `${short}${kind}`);
}
function matchName(zipCodes, key) {
  if (key === "")
    return [];
  const matches = [];
  for (const city of zipCodes.findCities(key)) {
    for (const county of city.counties) {
      matches.push({ place: { ...county, city: city.name }, isWhole: city.key === key, size: city.size });
    }
  }
  countyKeys ??= [...counties.values()].map((county) => ({ county, keys: listKeys(county) }));
  for (const { county, keys } of countyKeys) {
    if (!keys.some((each) => each.startsWith(key)))
      continue;
    matches.push({ place: county, isWhole: keys.includes(key), size: zipCodes.countIn(county.county) });
  }
  return matches;
}

// ../../src/quoting/places.ts
var maxCandidates = 100;
async function searchPlaces(atlas, { q, limit }, findYears) {
  const places = (await matchPlaces(atlas, q)).slice(0, maxCandidates);
  const years = await findYears(places.map(({ county }) => county));
  const items = places.toSorted((a, b) => Number(years.has(b.county)) - Number(years.has(a.county))).slice(0, limit).map((place) => ({ ...place, planYears: years.get(place.county) ?? [] }));
  return { items };
}

// ../../src/plan/position-notes.ts
function listAssumptions3(choice, findings) {
  const { areas, localities, unrated, crosswalk } = findings;
  const [first] = localities;
  const notes = first === undefined ? [] : [...noteFictional(first.market)];
  const add = (code, text) => notes.push({ code, text });
  const sales = areas.flatMap((area) => [...area.sales.values()]);
  const plans = [...new Set(sales.map(({ plan }) => plan))];
  const benchmarks = areas.flatMap((area) => [...area.benchmarks.values()]);
  const failures = benchmarks.flatMap(({ found }) => ("reason" in found) ? found : []);
  const byReason = new Map(failures.map((failure) => [failure.reason, failure]));
  if (choice.market === "small-group" || byReason.has("undeclared-market") || byReason.has("missing-plan"))
    add("partial-market", "Ranks count only the stored plans, which may not be the whole market.");
  else if (choice.exchange === "any" || plans.some(({ kind }) => kind.metal !== "silver")) {
    add("partial-market", "Only the on-exchange silver plans are known to be complete. Other plans are ranked among those that are stored.");
  }
  for (const { reason, objectId } of byReason.values()) {
    const where = failures.length === benchmarks.length ? "The" : "In some places, the";
    const example = objectId === undefined ? "" : ` (${objectId})`;
    add("no-benchmark", `${where} benchmark is unknown because ${noBenchmarkDetails[reason]}${example}.`);
  }
  if (unrated.length > 0 || sales.some(({ premium }) => typeof premium !== "number")) {
    add("unknown-rate", "Some plans have no known premium. They are listed without a rank, and any of them could be the lowest.");
  }
  if (plans.some(({ kind }) => kind.metal === undefined))
    add("no-metal-level", "Plans that state no metal level are not ranked.");
  if (plans.some(({ rates }) => rates.some(({ byTier }) => byTier !== undefined))) {
    add("family-tier", "Some plans are priced by family tier. Their premium is that of a single adult, whatever the age, unless they have a rate for a child alone.");
  }
  if (sales.length === 0)
    return notes;
  if (localities.every(({ lastYear }) => lastYear === undefined))
    add("no-previous-year", "Last year's rates are not stored, so no changes are shown.");
  else if (crosswalk.size === 0)
    add("no-crosswalk", "No Plan ID Crosswalk is stored, so only plans that kept their ID show a change.");
  return notes;
}

// ../../src/plan/stated-rates.ts
function listCounties(rates) {
  return [...rates.counties ?? [], ...Object.keys(rates.zipCodes ?? {})];
}

// ../../src/plan/state-market.ts
var maxPrices = 400000;
var zipCodesPerPrice = 100;
var restOfCounty = "";
function* listLocalities(current, previous, crosswalk, isWanted) {
  const markets = yield* splitByCounty(current, isWanted);
  const lastYears = markets && (yield* splitByCounty(previous, (county) => markets.has(county)));
  if (markets === undefined || lastYears === undefined)
    return;
  const localities = [];
  let prices = 0;
  for (const [county, market] of markets) {
    const lastYear = lastYears.get(county);
    const cards = [...market.cards, ...lastYear?.cards ?? []];
    const zipCodes = new Set([restOfCounty]);
    let pricesPerZipCode = cards.length;
    for (const card of cards) {
      for (const list of listZipCodes2(card, county, crosswalk)) {
        for (const zipCode of list)
          zipCodes.add(zipCode);
        pricesPerZipCode += list.length / zipCodesPerPrice;
      }
      if (prices + zipCodes.size * pricesPerZipCode > maxPrices)
        return;
      yield;
    }
    prices += zipCodes.size * pricesPerZipCode;
    for (const zipCode of zipCodes)
      localities.push({ place: { county, zipCode }, market, lastYear });
  }
  return localities;
}
function listZipCodes2({ plan, rates }, county, crosswalk) {
  const moves = crosswalk.get(toPlanId(plan)) ?? [];
  return [
    ...rates.map(({ zipCodes }) => zipCodes?.[county]),
    ...moves.map(({ zipCodes, counties }) => zipCodes && counties?.includes(county) !== false ? zipCodes : undefined)
  ].filter((list) => list !== undefined);
}
function* splitByCounty({ plans, toMarket }, isWanted) {
  const byCounty = new Map;
  let count = 0;
  for (const plan of plans) {
    const counties = [...new Set(plan.rates.flatMap(listCounties))].filter(isWanted);
    count += counties.length;
    if (count > maxPrices)
      return;
    for (const county of counties) {
      const cards = byCounty.get(county) ?? [];
      const card = toRateCard(plan, county);
      if (card !== undefined)
        cards.push(card);
      byCounty.set(county, cards);
    }
    yield;
  }
  const hasReal = plans.some(({ isFictional }) => !isFictional);
  const markets = new Map;
  for (const [county, cards] of [...byCounty].sort(([a], [b]) => a < b ? -1 : 1)) {
    if (!hasReal || cards.some(({ plan }) => !plan.isFictional))
      markets.set(county, withoutMixing(toMarket(county, cards)));
    yield;
  }
  return markets;
}
function findRatingArea({ market, place }) {
  const counts = new Map;
  for (const card of market.cards) {
    for (const rates of card.rates) {
      const { ratingArea } = rates;
      if (ratingArea !== 0 && coversAddress(rates, place))
        counts.set(ratingArea, (counts.get(ratingArea) ?? 0) + 1);
    }
  }
  const [most] = [...counts].sort(([a, countOfA], [b, countOfB]) => countOfB - countOfA || a - b);
  return most?.[0] ?? 0;
}

// ../../src/plan/position-prices.ts
var maxPositions = 50000;
function* priceAreas(choice, localities, crosswalk) {
  const areas = new Map;
  let count = 0;
  for (const locality of localities) {
    yield;
    const { market, place } = locality;
    const priced = priceAll2(choice, market, place);
    if (priced.length === 0)
      continue;
    const area = openArea(areas, findRatingArea(locality));
    area.counties.add(place.county);
    area.localityCount += 1;
    const benchmark = choice.market === "individual" ? addBenchmark(area, locality, choice.age) : undefined;
    const predecessors = findPredecessors(choice, locality, crosswalk);
    for (const each of priced) {
      if (choice.metal !== undefined && each.plan.kind.metal !== choice.metal)
        continue;
      const sale = openSale(area, each);
      if (sale.localityCount === 0)
        count += 1;
      sale.counties.add(place.county);
      sale.localityCount += 1;
      if (benchmark !== undefined)
        sale.benchmarks.add(benchmark);
      count -= sale.predecessors.size;
      for (const former of predecessors.get(toPlanId(each.plan)) ?? [])
        sale.predecessors.set(toKey2(former), former);
      count += sale.predecessors.size;
    }
    if (count > maxPositions)
      return;
  }
  return [...areas.values()].sort((a, b) => a.ratingArea - b.ratingArea);
}
var quarterStarts = ["01-01", "04-01", "07-01", "10-01"];
var toFirstDay = (planYear, quarter) => quarter === undefined ? undefined : `${planYear}-${quarterStarts[quarter - 1]}`;
function priceAll2(choice, market, place) {
  const people = [{ age: choice.age }];
  const { offers, leftOut } = findOffers({ people, market: choice.market, exchange: choice.exchange }, market, { ...place, day: toFirstDay(market.planYear, choice.quarter) }, { programs: [], enrollees: people, silverVariant: "01", credit: undefined });
  return [...offers, ...leftOut.map(({ plan, reason }) => ({ plan, premium: reason }))];
}
function findPredecessors(choice, { lastYear, place }, crosswalk) {
  return groupBy(lastYear === undefined ? [] : priceAll2(choice, lastYear, place), ({ plan }) => {
    const successor = findSuccessor(crosswalk, toPlanId(plan), place);
    return successor.kind === "plan" ? successor.planId : undefined;
  });
}
function addBenchmark({ benchmarks }, { market, place }, age) {
  const found = findBenchmark(market, place, [{ age }]);
  const key = "reason" in found ? `${found.reason} ${found.objectId}` : toKey2(found);
  const known = benchmarks.get(key) ?? { found, counties: new Set };
  known.counties.add(place.county);
  benchmarks.set(key, known);
  return known.found;
}
var toKey2 = ({ plan, premium }) => `${plan.objectId} ${premium}`;
function openArea(areas, ratingArea) {
  const area = areas.get(ratingArea) ?? {
    ratingArea,
    counties: new Set,
    localityCount: 0,
    benchmarks: new Map,
    sales: new Map
  };
  areas.set(ratingArea, area);
  return area;
}
function openSale({ sales }, priced) {
  const key = toKey2(priced);
  const sale = sales.get(key) ?? {
    plan: priced.plan,
    premium: priced.premium,
    counties: new Set,
    localityCount: 0,
    benchmarks: new Set,
    predecessors: new Map
  };
  sales.set(key, sale);
  return sale;
}

// ../../src/plan/position.ts
function* findPositions(request, current, previous, crosswalk) {
  const localities = yield* listLocalities(current, previous, crosswalk, request.isWanted);
  const areas = localities && (yield* priceAreas(request, localities, crosswalk));
  if (localities === undefined || areas === undefined)
    return;
  const unrated = yield* listUnrated(request, current);
  const byPlan = new Map(unrated.map((plan) => [plan, []]));
  for (const area of areas) {
    for (const sales of groupBy(area.sales.values(), ({ plan }) => plan.kind.metal).values()) {
      const rivals = toRivals(sales);
      for (const sale of sales) {
        const positions = byPlan.get(sale.plan) ?? [];
        positions.push(toPosition(area, sale, rivals));
        byPlan.set(sale.plan, positions);
        yield;
      }
    }
  }
  const { state, market, quarter, age } = request;
  return {
    state,
    planYear: current.planYear,
    market,
    quarter,
    age,
    ratingAreas: areas.map(toRatingArea),
    assumptions: listAssumptions3(request, { areas, localities, unrated, crosswalk }),
    items: [...byPlan].sort(([a], [b]) => a.objectId < b.objectId ? -1 : 1).map(([{ objectId, planName, issuer, metalLevel, planType, kind }, positions]) => ({
      objectId,
      planName,
      issuer,
      metalLevel,
      planType,
      variant: kind.variant,
      positions
    }))
  };
}
function* listUnrated(choice, { plans, planYear }) {
  const household = toHousehold([{ age: choice.age }], choice.market);
  const anywhere = { county: "", day: toFirstDay(planYear, choice.quarter) };
  const rated = new Set;
  const unrated = new Map;
  for (const plan of plans) {
    const { market, isDental, metal, standardId, variant } = plan.kind;
    if (market !== choice.market || isDental || (choice.metal ?? metal) !== metal)
      continue;
    if (!isOfferedTo(plan, household, anywhere))
      continue;
    if (plan.rates.some((rates) => listCounties(rates).length > 0))
      rated.add(standardId);
    else if (variant !== "00" || choice.exchange === "any" && !unrated.has(standardId))
      unrated.set(standardId, plan);
    yield;
  }
  return [...unrated.values()].filter(({ kind }) => !rated.has(kind.standardId));
}
function toRivals(sales) {
  const premiums = new Map;
  const unpriced = new Set;
  for (const { plan, premium } of sales) {
    if (typeof premium === "number")
      premiums.set(plan, Math.min(premium, premiums.get(plan) ?? premium));
    else
      unpriced.add(plan);
  }
  return { premiums, unpriced };
}
function rankAmong({ premiums, unpriced }, plan, premium) {
  let rank = 1;
  let lowest = premium;
  for (const [rival, price] of premiums) {
    if (price < premium && rival !== plan)
      rank += 1;
    lowest = Math.min(lowest, price);
  }
  return {
    rank,
    rankedCount: premiums.size,
    unpricedCount: unpriced.size - (unpriced.has(plan) ? 1 : 0),
    aboveLowest: fromCents(premium - lowest)
  };
}
function toPosition(area, sale, rivals) {
  const { plan, premium } = sale;
  const where = {
    ratingArea: area.ratingArea,
    countyCount: sale.counties.size,
    isWholeArea: sale.localityCount === area.localityCount
  };
  if (typeof premium !== "number")
    return { ...where, noPremium: premium };
  return {
    ...where,
    premium: fromCents(premium),
    ...plan.kind.metal !== undefined && rankAmong(rivals, plan, premium),
    ...compareWithBenchmarks(sale, premium),
    previous: compareWithLastYear(sale, premium)
  };
}
function compareWithBenchmarks({ benchmarks }, premium) {
  const distances = [];
  for (const benchmark of benchmarks) {
    if ("reason" in benchmark)
      return { noBenchmark: benchmark.reason };
    distances.push(fromCents(premium - benchmark.premium));
  }
  if (distances.length === 0)
    return {};
  return { aboveBenchmark: { min: Math.min(...distances), max: Math.max(...distances) } };
}
function compareWithLastYear({ plan, predecessors }, premium) {
  const all = [...predecessors.values()];
  const own = all.filter((former) => toPlanId(former.plan) === toPlanId(plan));
  return (own.length > 0 ? own : all).sort((a, b) => a.plan.objectId < b.plan.objectId ? -1 : 1).map(({ plan: { objectId }, premium: former }) => {
    if (typeof former !== "number")
      return { objectId };
    const change = premium - former;
    return {
      objectId,
      premium: fromCents(former),
      change: fromCents(change),
      changePercent: former === 0 ? undefined : Math.round(1e4 * change / former) / 100
    };
  });
}
function toRatingArea({ ratingArea, counties, benchmarks }) {
  return {
    ratingArea,
    counties: [...counties],
    benchmarks: [...benchmarks.values()].map(({ found, counties: where }) => ("reason" in found) ? { counties: [...where], reason: found.reason, objectId: found.objectId } : { counties: [...where], premium: fromCents(found.premium), objectId: found.plan.objectId })
  };
}

// ../../src/quoting/positions.ts
var malformed = (detail) => new Failure("malformed-parameter", detail);
async function rankPlans(markets, request) {
  const { state, planYear, market, quarter, age, exchange, metalLevel, county } = request;
  const fips = fipsOfState(state);
  if (fips === undefined)
    throw malformed(`There is no state ${state}. Use a postal code, such as TX.`);
  if (county !== undefined && counties.get(county)?.state !== state)
    throw malformed(`There is no county ${county} in ${state}. GET /v1/places finds counties by name.`);
  if (market === "small-group" && quarter === undefined)
    throw malformed("Small-group rates change each quarter. Add quarter, from 1 to 4.");
  if (market === "individual" && quarter !== undefined)
    throw malformed("Individual rates hold for the whole year. Remove quarter, or add market=small-group.");
  const readYear = async (year) => {
    const toMarket = await markets.declaration(state, year);
    const read = (variant) => markets.statePlans({ state, fips, planYear: year, variant });
    return {
      planYear: year,
      plans: [...await read("01"), ...exchange === "any" ? await read("00") : []],
      toMarket
    };
  };
  const current = await readYear(planYear);
  const previous = await readYear(planYear - 1);
  const crosswalk = await markets.crosswalk(state, planYear);
  const metal = metalLevel === undefined ? undefined : toMetal(metalLevel);
  const isWanted = (each) => each.startsWith(county ?? fips);
  const choice = { state, market, quarter, age, exchange, metal, isWanted };
  const positions = await markets.inTurns(findPositions(choice, current, previous, crosswalk));
  if (positions === undefined)
    throw malformed("This market has too many plans and places to compare at once. Choose one county.");
  return positions;
}

// ../../src/routes/generated/problems.ts
var problems = {
  "malformed-body": {
    type: "urn:planbase:problem:malformed-body",
    status: 400,
    title: "Malformed request body",
    detail: "Send valid UTF-8 JSON with no duplicate property names."
  },
  "malformed-parameter": {
    type: "urn:planbase:problem:malformed-parameter",
    status: 400,
    title: "Invalid parameter",
    detail: "Fix the parameters listed in `errors`."
  },
  "foreign-cursor": {
    type: "urn:planbase:problem:foreign-cursor",
    status: 400,
    title: "Cursor belongs to another search",
    detail: "Send the cursor with the same search that returned it, or start over without one."
  },
  unauthenticated: {
    type: "urn:planbase:problem:unauthenticated",
    status: 401,
    title: "Authentication required",
    detail: "Send a token from your identity provider as `Authorization: Bearer TOKEN`."
  },
  "invalid-token": {
    type: "urn:planbase:problem:invalid-token",
    status: 401,
    title: "Invalid bearer token",
    detail: "Get a new token from your identity provider."
  },
  "insufficient-scope": {
    type: "urn:planbase:problem:insufficient-scope",
    status: 403,
    title: "Insufficient scope",
    detail: "Use a token with the scope listed in `WWW-Authenticate`."
  },
  "foreign-org": {
    type: "urn:planbase:problem:foreign-org",
    status: 403,
    title: "Token belongs to another organization",
    detail: "Use a token for the organization in `_org`."
  },
  "not-found": {
    type: "urn:planbase:problem:not-found",
    status: 404,
    title: "Not found",
    detail: "Check the path and the ID, and that the token belongs to the right organization."
  },
  "method-not-allowed": {
    type: "urn:planbase:problem:method-not-allowed",
    status: 405,
    title: "Method not allowed",
    detail: "Use one of the methods in `Allow`."
  },
  "not-acceptable": {
    type: "urn:planbase:problem:not-acceptable",
    status: 406,
    title: "Not acceptable",
    detail: "Set `Accept` to a media type that the operation returns."
  },
  "body-timeout": {
    type: "urn:planbase:problem:body-timeout",
    status: 408,
    title: "Request body timed out",
    detail: "Retry, and send the body without long pauses."
  },
  stalled: {
    type: "urn:planbase:problem:stalled",
    status: 408,
    title: "Client inactive for too long",
    detail: "Continue the import from this line, and send lines without long pauses."
  },
  "already-exists": {
    type: "urn:planbase:problem:already-exists",
    status: 409,
    title: "Plan already exists",
    detail: "Update the existing plan with its ETag in `If-Match`, or give the new plan different objectIds."
  },
  "object-owned": {
    type: "urn:planbase:problem:object-owned",
    status: 409,
    title: "objectId already in use",
    detail: "Give the objects in `errors` different objectIds, for example by prefixing them with the plan's ID."
  },
  "rebuild-running": {
    type: "urn:planbase:problem:rebuild-running",
    status: 409,
    title: "Rebuild already running",
    detail: "Wait for the rebuild in `Location` to finish."
  },
  "patch-test-failed": {
    type: "urn:planbase:problem:patch-test-failed",
    status: 409,
    title: "Patch test failed",
    detail: "Read the plan again and create a new patch."
  },
  "undo-conflict": {
    type: "urn:planbase:problem:undo-conflict",
    status: 409,
    title: "Change cannot be undone",
    detail: "Change the values listed in `errors` manually."
  },
  "too-old": {
    type: "urn:planbase:problem:too-old",
    status: 410,
    title: "Position too old",
    detail: "Export all plans again, then continue from the export's `Change-Token`."
  },
  "cursor-expired": {
    type: "urn:planbase:problem:cursor-expired",
    status: 410,
    title: "Cursor expired",
    detail: "Start the search again without a cursor."
  },
  "precondition-failed": {
    type: "urn:planbase:problem:precondition-failed",
    status: 412,
    title: "Precondition failed",
    detail: "Read the plan again and retry your change with its current ETag."
  },
  "head-too-large": {
    type: "urn:planbase:problem:head-too-large",
    status: 431,
    title: "Request Header Fields Too Large",
    detail: "Send a shorter URL or fewer headers. Without the reverse proxy, this response has no body."
  },
  "body-too-large": {
    type: "urn:planbase:problem:body-too-large",
    status: 413,
    title: "Request body too large",
    detail: "Send a smaller body."
  },
  "unsupported-media-type": {
    type: "urn:planbase:problem:unsupported-media-type",
    status: 415,
    title: "Unsupported media type",
    detail: "Send a `Content-Type` that the operation accepts, and no `Content-Encoding`."
  },
  "invalid-body": {
    type: "urn:planbase:problem:invalid-body",
    status: 422,
    title: "Invalid request body",
    detail: "Fix the problems listed in `errors`."
  },
  "invalid-result": {
    type: "urn:planbase:problem:invalid-result",
    status: 422,
    title: "Patch would make the plan invalid",
    detail: "Change the patch to fix the problems listed in `errors`."
  },
  "patch-not-applicable": {
    type: "urn:planbase:problem:patch-not-applicable",
    status: 422,
    title: "Patch cannot be applied",
    detail: "Read the plan again and use only paths that exist in it."
  },
  "idempotency-key-reused": {
    type: "urn:planbase:problem:idempotency-key-reused",
    status: 422,
    title: "Idempotency key already used",
    detail: "Use a new `Idempotency-Key` for a new request."
  },
  "precondition-required": {
    type: "urn:planbase:problem:precondition-required",
    status: 428,
    title: "Precondition required",
    detail: "Read the plan, then send its ETag in `If-Match`."
  },
  "too-many-requests": {
    type: "urn:planbase:problem:too-many-requests",
    status: 429,
    title: "Too many concurrent requests",
    detail: "Wait for one of your requests to finish, or retry after `Retry-After` seconds."
  },
  internal: {
    type: "urn:planbase:problem:internal",
    status: 500,
    title: "Internal server error",
    detail: "Report the error with its `instance`."
  },
  unavailable: {
    type: "urn:planbase:problem:unavailable",
    status: 503,
    title: "Service unavailable",
    detail: "Retry after `Retry-After` seconds."
  },
  "outcome-unknown": {
    type: "urn:planbase:problem:outcome-unknown",
    status: 503,
    title: "Write may have succeeded",
    detail: "Retry with the same `Idempotency-Key`, or read the plan to see whether it was written."
  },
  stopping: {
    type: "urn:planbase:problem:stopping",
    status: 503,
    title: "Server is shutting down",
    detail: "Send requests to another instance."
  }
};

// ../../src/routes/answer.ts
function problem(code, { headers = {}, ...members } = {}) {
  const { status } = problems[code];
  const answer = { status, headers, body: { ...problems[code], ...members } };
  return answer;
}

class HttpProblemError extends Error {
  name = "HttpProblemError";
  answer;
  constructor(code, { headers = {}, ...members } = {}) {
    super(code);
    this.answer = problem(code, { ...members, headers });
  }
}
function answerToFailure({ code, detail, retryAfterS, members }) {
  if (!isProblemCode(code))
    return;
  const afterS = retryAfterS ?? (problems[code].status === 503 ? 1 : undefined);
  const headers = afterS === undefined ? {} : { "retry-after": afterS };
  return problem(code, { detail, ...members, headers });
}
function isProblemCode(code) {
  return Object.hasOwn(problems, code);
}

// ../../node_modules/jsonc-parser/lib/esm/impl/scanner.js
function createScanner(text, ignoreTrivia = false) {
  const len = text.length;
  let pos = 0, value = "", tokenOffset = 0, token = 16, lineNumber = 0, lineStartOffset = 0, tokenLineStartOffset = 0, prevTokenLineStartOffset = 0, scanError = 0;
  function scanHexDigits(count, exact) {
    let digits = 0;
    let value = 0;
    while (digits < count || !exact) {
      let ch = text.charCodeAt(pos);
      if (ch >= 48 && ch <= 57) {
        value = value * 16 + ch - 48;
      } else if (ch >= 65 && ch <= 70) {
        value = value * 16 + ch - 65 + 10;
      } else if (ch >= 97 && ch <= 102) {
        value = value * 16 + ch - 97 + 10;
      } else {
        break;
      }
      pos++;
      digits++;
    }
    if (digits < count) {
      value = -1;
    }
    return value;
  }
  function setPosition(newPosition) {
    pos = newPosition;
    value = "";
    tokenOffset = 0;
    token = 16;
    scanError = 0;
  }
  function scanNumber() {
    let start = pos;
    if (text.charCodeAt(pos) === 48) {
      pos++;
    } else {
      pos++;
      while (pos < text.length && isDigit(text.charCodeAt(pos))) {
        pos++;
      }
    }
    if (pos < text.length && text.charCodeAt(pos) === 46) {
      pos++;
      if (pos < text.length && isDigit(text.charCodeAt(pos))) {
        pos++;
        while (pos < text.length && isDigit(text.charCodeAt(pos))) {
          pos++;
        }
      } else {
        scanError = 3;
        return text.substring(start, pos);
      }
    }
    let end = pos;
    if (pos < text.length && (text.charCodeAt(pos) === 69 || text.charCodeAt(pos) === 101)) {
      pos++;
      if (pos < text.length && text.charCodeAt(pos) === 43 || text.charCodeAt(pos) === 45) {
        pos++;
      }
      if (pos < text.length && isDigit(text.charCodeAt(pos))) {
        pos++;
        while (pos < text.length && isDigit(text.charCodeAt(pos))) {
          pos++;
        }
        end = pos;
      } else {
        scanError = 3;
      }
    }
    return text.substring(start, end);
  }
  function scanString() {
    let result = "", start = pos;
    while (true) {
      if (pos >= len) {
        result += text.substring(start, pos);
        scanError = 2;
        break;
      }
      const ch = text.charCodeAt(pos);
      if (ch === 34) {
        result += text.substring(start, pos);
        pos++;
        break;
      }
      if (ch === 92) {
        result += text.substring(start, pos);
        pos++;
        if (pos >= len) {
          scanError = 2;
          break;
        }
        const ch2 = text.charCodeAt(pos++);
        switch (ch2) {
          case 34:
            result += '"';
            break;
          case 92:
            result += "\\";
            break;
          case 47:
            result += "/";
            break;
          case 98:
            result += "\b";
            break;
          case 102:
            result += "\f";
            break;
          case 110:
            result += `
`;
            break;
          case 114:
            result += "\r";
            break;
          case 116:
            result += "\t";
            break;
          case 117:
            const ch3 = scanHexDigits(4, true);
            if (ch3 >= 0) {
              result += String.fromCharCode(ch3);
            } else {
              scanError = 4;
            }
            break;
          default:
            scanError = 5;
        }
        start = pos;
        continue;
      }
      if (ch >= 0 && ch <= 31) {
        if (isLineBreak(ch)) {
          result += text.substring(start, pos);
          scanError = 2;
          break;
        } else {
          scanError = 6;
        }
      }
      pos++;
    }
    return result;
  }
  function scanNext() {
    value = "";
    scanError = 0;
    tokenOffset = pos;
    lineStartOffset = lineNumber;
    prevTokenLineStartOffset = tokenLineStartOffset;
    if (pos >= len) {
      tokenOffset = len;
      return token = 17;
    }
    let code = text.charCodeAt(pos);
    if (isWhiteSpace(code)) {
      do {
        pos++;
        value += String.fromCharCode(code);
        code = text.charCodeAt(pos);
      } while (isWhiteSpace(code));
      return token = 15;
    }
    if (isLineBreak(code)) {
      pos++;
      value += String.fromCharCode(code);
      if (code === 13 && text.charCodeAt(pos) === 10) {
        pos++;
        value += `
`;
      }
      lineNumber++;
      tokenLineStartOffset = pos;
      return token = 14;
    }
    switch (code) {
      case 123:
        pos++;
        return token = 1;
      case 125:
        pos++;
        return token = 2;
      case 91:
        pos++;
        return token = 3;
      case 93:
        pos++;
        return token = 4;
      case 58:
        pos++;
        return token = 6;
      case 44:
        pos++;
        return token = 5;
      case 34:
        pos++;
        value = scanString();
        return token = 10;
      case 47:
        const start = pos - 1;
        if (text.charCodeAt(pos + 1) === 47) {
          pos += 2;
          while (pos < len) {
            if (isLineBreak(text.charCodeAt(pos))) {
              break;
            }
            pos++;
          }
          value = text.substring(start, pos);
          return token = 12;
        }
        if (text.charCodeAt(pos + 1) === 42) {
          pos += 2;
          const safeLength = len - 1;
          let commentClosed = false;
          while (pos < safeLength) {
            const ch = text.charCodeAt(pos);
            if (ch === 42 && text.charCodeAt(pos + 1) === 47) {
              pos += 2;
              commentClosed = true;
              break;
            }
            pos++;
            if (isLineBreak(ch)) {
              if (ch === 13 && text.charCodeAt(pos) === 10) {
                pos++;
              }
              lineNumber++;
              tokenLineStartOffset = pos;
            }
          }
          if (!commentClosed) {
            pos++;
            scanError = 1;
          }
          value = text.substring(start, pos);
          return token = 13;
        }
        value += String.fromCharCode(code);
        pos++;
        return token = 16;
      case 45:
        value += String.fromCharCode(code);
        pos++;
        if (pos === len || !isDigit(text.charCodeAt(pos))) {
          return token = 16;
        }
      case 48:
      case 49:
      case 50:
      case 51:
      case 52:
      case 53:
      case 54:
      case 55:
      case 56:
      case 57:
        value += scanNumber();
        return token = 11;
      default:
        while (pos < len && isUnknownContentCharacter(code)) {
          pos++;
          code = text.charCodeAt(pos);
        }
        if (tokenOffset !== pos) {
          value = text.substring(tokenOffset, pos);
          switch (value) {
            case "true":
              return token = 8;
            case "false":
              return token = 9;
            case "null":
              return token = 7;
          }
          return token = 16;
        }
        value += String.fromCharCode(code);
        pos++;
        return token = 16;
    }
  }
  function isUnknownContentCharacter(code) {
    if (isWhiteSpace(code) || isLineBreak(code)) {
      return false;
    }
    switch (code) {
      case 125:
      case 93:
      case 123:
      case 91:
      case 34:
      case 58:
      case 44:
      case 47:
        return false;
    }
    return true;
  }
  function scanNextNonTrivia() {
    let result;
    do {
      result = scanNext();
    } while (result >= 12 && result <= 15);
    return result;
  }
  return {
    setPosition,
    getPosition: () => pos,
    scan: ignoreTrivia ? scanNextNonTrivia : scanNext,
    getToken: () => token,
    getTokenValue: () => value,
    getTokenOffset: () => tokenOffset,
    getTokenLength: () => pos - tokenOffset,
    getTokenStartLine: () => lineStartOffset,
    getTokenStartCharacter: () => tokenOffset - prevTokenLineStartOffset,
    getTokenError: () => scanError
  };
}
function isWhiteSpace(ch) {
  return ch === 32 || ch === 9;
}
function isLineBreak(ch) {
  return ch === 10 || ch === 13;
}
function isDigit(ch) {
  return ch >= 48 && ch <= 57;
}
var CharacterCodes;
(function(CharacterCodes) {
  CharacterCodes[CharacterCodes["lineFeed"] = 10] = "lineFeed";
  CharacterCodes[CharacterCodes["carriageReturn"] = 13] = "carriageReturn";
  CharacterCodes[CharacterCodes["space"] = 32] = "space";
  CharacterCodes[CharacterCodes["_0"] = 48] = "_0";
  CharacterCodes[CharacterCodes["_1"] = 49] = "_1";
  CharacterCodes[CharacterCodes["_2"] = 50] = "_2";
  CharacterCodes[CharacterCodes["_3"] = 51] = "_3";
  CharacterCodes[CharacterCodes["_4"] = 52] = "_4";
  CharacterCodes[CharacterCodes["_5"] = 53] = "_5";
  CharacterCodes[CharacterCodes["_6"] = 54] = "_6";
  CharacterCodes[CharacterCodes["_7"] = 55] = "_7";
  CharacterCodes[CharacterCodes["_8"] = 56] = "_8";
  CharacterCodes[CharacterCodes["_9"] = 57] = "_9";
  CharacterCodes[CharacterCodes["a"] = 97] = "a";
  CharacterCodes[CharacterCodes["b"] = 98] = "b";
  CharacterCodes[CharacterCodes["c"] = 99] = "c";
  CharacterCodes[CharacterCodes["d"] = 100] = "d";
  CharacterCodes[CharacterCodes["e"] = 101] = "e";
  CharacterCodes[CharacterCodes["f"] = 102] = "f";
  CharacterCodes[CharacterCodes["g"] = 103] = "g";
  CharacterCodes[CharacterCodes["h"] = 104] = "h";
  CharacterCodes[CharacterCodes["i"] = 105] = "i";
  CharacterCodes[CharacterCodes["j"] = 106] = "j";
  CharacterCodes[CharacterCodes["k"] = 107] = "k";
  CharacterCodes[CharacterCodes["l"] = 108] = "l";
  CharacterCodes[CharacterCodes["m"] = 109] = "m";
  CharacterCodes[CharacterCodes["n"] = 110] = "n";
  CharacterCodes[CharacterCodes["o"] = 111] = "o";
  CharacterCodes[CharacterCodes["p"] = 112] = "p";
  CharacterCodes[CharacterCodes["q"] = 113] = "q";
  CharacterCodes[CharacterCodes["r"] = 114] = "r";
  CharacterCodes[CharacterCodes["s"] = 115] = "s";
  CharacterCodes[CharacterCodes["t"] = 116] = "t";
  CharacterCodes[CharacterCodes["u"] = 117] = "u";
  CharacterCodes[CharacterCodes["v"] = 118] = "v";
  CharacterCodes[CharacterCodes["w"] = 119] = "w";
  CharacterCodes[CharacterCodes["x"] = 120] = "x";
  CharacterCodes[CharacterCodes["y"] = 121] = "y";
  CharacterCodes[CharacterCodes["z"] = 122] = "z";
  CharacterCodes[CharacterCodes["A"] = 65] = "A";
  CharacterCodes[CharacterCodes["B"] = 66] = "B";
  CharacterCodes[CharacterCodes["C"] = 67] = "C";
  CharacterCodes[CharacterCodes["D"] = 68] = "D";
  CharacterCodes[CharacterCodes["E"] = 69] = "E";
  CharacterCodes[CharacterCodes["F"] = 70] = "F";
  CharacterCodes[CharacterCodes["G"] = 71] = "G";
  CharacterCodes[CharacterCodes["H"] = 72] = "H";
  CharacterCodes[CharacterCodes["I"] = 73] = "I";
  CharacterCodes[CharacterCodes["J"] = 74] = "J";
  CharacterCodes[CharacterCodes["K"] = 75] = "K";
  CharacterCodes[CharacterCodes["L"] = 76] = "L";
  CharacterCodes[CharacterCodes["M"] = 77] = "M";
  CharacterCodes[CharacterCodes["N"] = 78] = "N";
  CharacterCodes[CharacterCodes["O"] = 79] = "O";
  CharacterCodes[CharacterCodes["P"] = 80] = "P";
  CharacterCodes[CharacterCodes["Q"] = 81] = "Q";
  CharacterCodes[CharacterCodes["R"] = 82] = "R";
  CharacterCodes[CharacterCodes["S"] = 83] = "S";
  CharacterCodes[CharacterCodes["T"] = 84] = "T";
  CharacterCodes[CharacterCodes["U"] = 85] = "U";
  CharacterCodes[CharacterCodes["V"] = 86] = "V";
  CharacterCodes[CharacterCodes["W"] = 87] = "W";
  CharacterCodes[CharacterCodes["X"] = 88] = "X";
  CharacterCodes[CharacterCodes["Y"] = 89] = "Y";
  CharacterCodes[CharacterCodes["Z"] = 90] = "Z";
  CharacterCodes[CharacterCodes["asterisk"] = 42] = "asterisk";
  CharacterCodes[CharacterCodes["backslash"] = 92] = "backslash";
  CharacterCodes[CharacterCodes["closeBrace"] = 125] = "closeBrace";
  CharacterCodes[CharacterCodes["closeBracket"] = 93] = "closeBracket";
  CharacterCodes[CharacterCodes["colon"] = 58] = "colon";
  CharacterCodes[CharacterCodes["comma"] = 44] = "comma";
  CharacterCodes[CharacterCodes["dot"] = 46] = "dot";
  CharacterCodes[CharacterCodes["doubleQuote"] = 34] = "doubleQuote";
  CharacterCodes[CharacterCodes["minus"] = 45] = "minus";
  CharacterCodes[CharacterCodes["openBrace"] = 123] = "openBrace";
  CharacterCodes[CharacterCodes["openBracket"] = 91] = "openBracket";
  CharacterCodes[CharacterCodes["plus"] = 43] = "plus";
  CharacterCodes[CharacterCodes["slash"] = 47] = "slash";
  CharacterCodes[CharacterCodes["formFeed"] = 12] = "formFeed";
  CharacterCodes[CharacterCodes["tab"] = 9] = "tab";
})(CharacterCodes || (CharacterCodes = {}));

// ../../node_modules/jsonc-parser/lib/esm/impl/string-intern.js
var cachedSpaces = new Array(20).fill(0).map((_, index) => {
  return " ".repeat(index);
});
var maxCachedValues = 200;
var cachedBreakLinesWithSpaces = {
  " ": {
    "\n": new Array(maxCachedValues).fill(0).map((_, index) => {
      return `
` + " ".repeat(index);
    }),
    "\r": new Array(maxCachedValues).fill(0).map((_, index) => {
      return "\r" + " ".repeat(index);
    }),
    "\r\n": new Array(maxCachedValues).fill(0).map((_, index) => {
      return `\r
` + " ".repeat(index);
    })
  },
  "\t": {
    "\n": new Array(maxCachedValues).fill(0).map((_, index) => {
      return `
` + "\t".repeat(index);
    }),
    "\r": new Array(maxCachedValues).fill(0).map((_, index) => {
      return "\r" + "\t".repeat(index);
    }),
    "\r\n": new Array(maxCachedValues).fill(0).map((_, index) => {
      return `\r
` + "\t".repeat(index);
    })
  }
};

// ../../node_modules/jsonc-parser/lib/esm/impl/parser.js
var ParseOptions;
(function(ParseOptions) {
  ParseOptions.DEFAULT = {
    allowTrailingComma: false
  };
})(ParseOptions || (ParseOptions = {}));
function visit(text, visitor, options = ParseOptions.DEFAULT) {
  const _scanner = createScanner(text, false);
  const _jsonPath = [];
  let suppressedCallbacks = 0;
  function toNoArgVisit(visitFunction) {
    return visitFunction ? () => suppressedCallbacks === 0 && visitFunction(_scanner.getTokenOffset(), _scanner.getTokenLength(), _scanner.getTokenStartLine(), _scanner.getTokenStartCharacter()) : () => true;
  }
  function toOneArgVisit(visitFunction) {
    return visitFunction ? (arg) => suppressedCallbacks === 0 && visitFunction(arg, _scanner.getTokenOffset(), _scanner.getTokenLength(), _scanner.getTokenStartLine(), _scanner.getTokenStartCharacter()) : () => true;
  }
  function toOneArgVisitWithPath(visitFunction) {
    return visitFunction ? (arg) => suppressedCallbacks === 0 && visitFunction(arg, _scanner.getTokenOffset(), _scanner.getTokenLength(), _scanner.getTokenStartLine(), _scanner.getTokenStartCharacter(), () => _jsonPath.slice()) : () => true;
  }
  function toBeginVisit(visitFunction) {
    return visitFunction ? () => {
      if (suppressedCallbacks > 0) {
        suppressedCallbacks++;
      } else {
        let cbReturn = visitFunction(_scanner.getTokenOffset(), _scanner.getTokenLength(), _scanner.getTokenStartLine(), _scanner.getTokenStartCharacter(), () => _jsonPath.slice());
        if (cbReturn === false) {
          suppressedCallbacks = 1;
        }
      }
    } : () => true;
  }
  function toEndVisit(visitFunction) {
    return visitFunction ? () => {
      if (suppressedCallbacks > 0) {
        suppressedCallbacks--;
      }
      if (suppressedCallbacks === 0) {
        visitFunction(_scanner.getTokenOffset(), _scanner.getTokenLength(), _scanner.getTokenStartLine(), _scanner.getTokenStartCharacter());
      }
    } : () => true;
  }
  const onObjectBegin = toBeginVisit(visitor.onObjectBegin), onObjectProperty = toOneArgVisitWithPath(visitor.onObjectProperty), onObjectEnd = toEndVisit(visitor.onObjectEnd), onArrayBegin = toBeginVisit(visitor.onArrayBegin), onArrayEnd = toEndVisit(visitor.onArrayEnd), onLiteralValue = toOneArgVisitWithPath(visitor.onLiteralValue), onSeparator = toOneArgVisit(visitor.onSeparator), onComment = toNoArgVisit(visitor.onComment), onError = toOneArgVisit(visitor.onError);
  const disallowComments = options && options.disallowComments;
  const allowTrailingComma = options && options.allowTrailingComma;
  function scanNext() {
    while (true) {
      const token = _scanner.scan();
      switch (_scanner.getTokenError()) {
        case 4:
          handleError(14);
          break;
        case 5:
          handleError(15);
          break;
        case 3:
          handleError(13);
          break;
        case 1:
          if (!disallowComments) {
            handleError(11);
          }
          break;
        case 2:
          handleError(12);
          break;
        case 6:
          handleError(16);
          break;
      }
      switch (token) {
        case 12:
        case 13:
          if (disallowComments) {
            handleError(10);
          } else {
            onComment();
          }
          break;
        case 16:
          handleError(1);
          break;
        case 15:
        case 14:
          break;
        default:
          return token;
      }
    }
  }
  function handleError(error, skipUntilAfter = [], skipUntil = []) {
    onError(error);
    if (skipUntilAfter.length + skipUntil.length > 0) {
      let token = _scanner.getToken();
      while (token !== 17) {
        if (skipUntilAfter.indexOf(token) !== -1) {
          scanNext();
          break;
        } else if (skipUntil.indexOf(token) !== -1) {
          break;
        }
        token = scanNext();
      }
    }
  }
  function parseString(isValue) {
    const value = _scanner.getTokenValue();
    if (isValue) {
      onLiteralValue(value);
    } else {
      onObjectProperty(value);
      _jsonPath.push(value);
    }
    scanNext();
    return true;
  }
  function parseLiteral() {
    switch (_scanner.getToken()) {
      case 11:
        const tokenValue = _scanner.getTokenValue();
        let value = Number(tokenValue);
        if (isNaN(value)) {
          handleError(2);
          value = 0;
        }
        onLiteralValue(value);
        break;
      case 7:
        onLiteralValue(null);
        break;
      case 8:
        onLiteralValue(true);
        break;
      case 9:
        onLiteralValue(false);
        break;
      default:
        return false;
    }
    scanNext();
    return true;
  }
  function parseProperty() {
    if (_scanner.getToken() !== 10) {
      handleError(3, [], [2, 5]);
      return false;
    }
    parseString(false);
    if (_scanner.getToken() === 6) {
      onSeparator(":");
      scanNext();
      if (!parseValue()) {
        handleError(4, [], [2, 5]);
      }
    } else {
      handleError(5, [], [2, 5]);
    }
    _jsonPath.pop();
    return true;
  }
  function parseObject() {
    onObjectBegin();
    scanNext();
    let needsComma = false;
    while (_scanner.getToken() !== 2 && _scanner.getToken() !== 17) {
      if (_scanner.getToken() === 5) {
        if (!needsComma) {
          handleError(4, [], []);
        }
        onSeparator(",");
        scanNext();
        if (_scanner.getToken() === 2 && allowTrailingComma) {
          break;
        }
      } else if (needsComma) {
        handleError(6, [], []);
      }
      if (!parseProperty()) {
        handleError(4, [], [2, 5]);
      }
      needsComma = true;
    }
    onObjectEnd();
    if (_scanner.getToken() !== 2) {
      handleError(7, [2], []);
    } else {
      scanNext();
    }
    return true;
  }
  function parseArray() {
    onArrayBegin();
    scanNext();
    let isFirstElement = true;
    let needsComma = false;
    while (_scanner.getToken() !== 4 && _scanner.getToken() !== 17) {
      if (_scanner.getToken() === 5) {
        if (!needsComma) {
          handleError(4, [], []);
        }
        onSeparator(",");
        scanNext();
        if (_scanner.getToken() === 4 && allowTrailingComma) {
          break;
        }
      } else if (needsComma) {
        handleError(6, [], []);
      }
      if (isFirstElement) {
        _jsonPath.push(0);
        isFirstElement = false;
      } else {
        _jsonPath[_jsonPath.length - 1]++;
      }
      if (!parseValue()) {
        handleError(4, [], [4, 5]);
      }
      needsComma = true;
    }
    onArrayEnd();
    if (!isFirstElement) {
      _jsonPath.pop();
    }
    if (_scanner.getToken() !== 4) {
      handleError(8, [4], []);
    } else {
      scanNext();
    }
    return true;
  }
  function parseValue() {
    switch (_scanner.getToken()) {
      case 3:
        return parseArray();
      case 1:
        return parseObject();
      case 10:
        return parseString(true);
      default:
        return parseLiteral();
    }
  }
  scanNext();
  if (_scanner.getToken() === 17) {
    if (options.allowEmptyContent) {
      return true;
    }
    handleError(4, [], []);
    return false;
  }
  if (!parseValue()) {
    handleError(4, [], []);
    return false;
  }
  if (_scanner.getToken() !== 17) {
    handleError(9, [], []);
  }
  return true;
}

// ../../node_modules/jsonc-parser/lib/esm/main.js
var ScanError;
(function(ScanError) {
  ScanError[ScanError["None"] = 0] = "None";
  ScanError[ScanError["UnexpectedEndOfComment"] = 1] = "UnexpectedEndOfComment";
  ScanError[ScanError["UnexpectedEndOfString"] = 2] = "UnexpectedEndOfString";
  ScanError[ScanError["UnexpectedEndOfNumber"] = 3] = "UnexpectedEndOfNumber";
  ScanError[ScanError["InvalidUnicode"] = 4] = "InvalidUnicode";
  ScanError[ScanError["InvalidEscapeCharacter"] = 5] = "InvalidEscapeCharacter";
  ScanError[ScanError["InvalidCharacter"] = 6] = "InvalidCharacter";
})(ScanError || (ScanError = {}));
var SyntaxKind;
(function(SyntaxKind) {
  SyntaxKind[SyntaxKind["OpenBraceToken"] = 1] = "OpenBraceToken";
  SyntaxKind[SyntaxKind["CloseBraceToken"] = 2] = "CloseBraceToken";
  SyntaxKind[SyntaxKind["OpenBracketToken"] = 3] = "OpenBracketToken";
  SyntaxKind[SyntaxKind["CloseBracketToken"] = 4] = "CloseBracketToken";
  SyntaxKind[SyntaxKind["CommaToken"] = 5] = "CommaToken";
  SyntaxKind[SyntaxKind["ColonToken"] = 6] = "ColonToken";
  SyntaxKind[SyntaxKind["NullKeyword"] = 7] = "NullKeyword";
  SyntaxKind[SyntaxKind["TrueKeyword"] = 8] = "TrueKeyword";
  SyntaxKind[SyntaxKind["FalseKeyword"] = 9] = "FalseKeyword";
  SyntaxKind[SyntaxKind["StringLiteral"] = 10] = "StringLiteral";
  SyntaxKind[SyntaxKind["NumericLiteral"] = 11] = "NumericLiteral";
  SyntaxKind[SyntaxKind["LineCommentTrivia"] = 12] = "LineCommentTrivia";
  SyntaxKind[SyntaxKind["BlockCommentTrivia"] = 13] = "BlockCommentTrivia";
  SyntaxKind[SyntaxKind["LineBreakTrivia"] = 14] = "LineBreakTrivia";
  SyntaxKind[SyntaxKind["Trivia"] = 15] = "Trivia";
  SyntaxKind[SyntaxKind["Unknown"] = 16] = "Unknown";
  SyntaxKind[SyntaxKind["EOF"] = 17] = "EOF";
})(SyntaxKind || (SyntaxKind = {}));
var visit2 = visit;
var ParseErrorCode;
(function(ParseErrorCode) {
  ParseErrorCode[ParseErrorCode["InvalidSymbol"] = 1] = "InvalidSymbol";
  ParseErrorCode[ParseErrorCode["InvalidNumberFormat"] = 2] = "InvalidNumberFormat";
  ParseErrorCode[ParseErrorCode["PropertyNameExpected"] = 3] = "PropertyNameExpected";
  ParseErrorCode[ParseErrorCode["ValueExpected"] = 4] = "ValueExpected";
  ParseErrorCode[ParseErrorCode["ColonExpected"] = 5] = "ColonExpected";
  ParseErrorCode[ParseErrorCode["CommaExpected"] = 6] = "CommaExpected";
  ParseErrorCode[ParseErrorCode["CloseBraceExpected"] = 7] = "CloseBraceExpected";
  ParseErrorCode[ParseErrorCode["CloseBracketExpected"] = 8] = "CloseBracketExpected";
  ParseErrorCode[ParseErrorCode["EndOfFileExpected"] = 9] = "EndOfFileExpected";
  ParseErrorCode[ParseErrorCode["InvalidCommentToken"] = 10] = "InvalidCommentToken";
  ParseErrorCode[ParseErrorCode["UnexpectedEndOfComment"] = 11] = "UnexpectedEndOfComment";
  ParseErrorCode[ParseErrorCode["UnexpectedEndOfString"] = 12] = "UnexpectedEndOfString";
  ParseErrorCode[ParseErrorCode["UnexpectedEndOfNumber"] = 13] = "UnexpectedEndOfNumber";
  ParseErrorCode[ParseErrorCode["InvalidUnicode"] = 14] = "InvalidUnicode";
  ParseErrorCode[ParseErrorCode["InvalidEscapeCharacter"] = 15] = "InvalidEscapeCharacter";
  ParseErrorCode[ParseErrorCode["InvalidCharacter"] = 16] = "InvalidCharacter";
})(ParseErrorCode || (ParseErrorCode = {}));
function printParseErrorCode(code) {
  switch (code) {
    case 1:
      return "InvalidSymbol";
    case 2:
      return "InvalidNumberFormat";
    case 3:
      return "PropertyNameExpected";
    case 4:
      return "ValueExpected";
    case 5:
      return "ColonExpected";
    case 6:
      return "CommaExpected";
    case 7:
      return "CloseBraceExpected";
    case 8:
      return "CloseBracketExpected";
    case 9:
      return "EndOfFileExpected";
    case 10:
      return "InvalidCommentToken";
    case 11:
      return "UnexpectedEndOfComment";
    case 12:
      return "UnexpectedEndOfString";
    case 13:
      return "UnexpectedEndOfNumber";
    case 14:
      return "InvalidUnicode";
    case 15:
      return "InvalidEscapeCharacter";
    case 16:
      return "InvalidCharacter";
  }
  return "<unknown ParseErrorCode>";
}

// ../../src/json/parse.ts
var utf8 = new TextDecoder("utf-8", { fatal: true });
function parseJson(bytes, messages) {
  let text;
  try {
    text = utf8.decode(bytes);
  } catch {
    return { detail: messages.notUtf8 };
  }
  if (isNestedDeeperThan(maxJsonDepth, text))
    return { detail: `Lists and objects are nested more than ${maxJsonDepth} levels deep.` };
  let value;
  try {
    value = JSON.parse(text);
  } catch {
    return { detail: messages.invalid(findJsonFault(text), text) };
  }
  const repeated = findRepeatedName(text, value);
  return repeated === undefined ? { value } : { detail: messages.ambiguous(repeated) };
}
var endExpected = "EndOfFileExpected";
var problems2 = {
  PropertyNameExpected: "expected a property name in double quotes",
  ValueExpected: "expected a value",
  ColonExpected: "expected a colon",
  CommaExpected: "expected a comma",
  CloseBraceExpected: "a closing } is missing",
  CloseBracketExpected: "a closing ] is missing",
  [endExpected]: "there is unexpected text after the value",
  InvalidCommentToken: "comments are not allowed",
  UnexpectedEndOfString: "a string has no closing quote",
  UnexpectedEndOfNumber: "a number is incomplete",
  InvalidUnicode: "the escape sequence is invalid",
  InvalidEscapeCharacter: "the escape sequence is invalid",
  InvalidCharacter: "control characters in a string must be escaped"
};

class JsonFaultError extends Error {
  fault;
  constructor(fault) {
    super(fault.problem);
    this.fault = fault;
  }
}
function findJsonFault(text) {
  return catchFault(() => visit2(text, { onError: throwFault }, { disallowComments: true }));
}
function findRepeatedName(text, value) {
  if (hasMembers(countMembers(value), text))
    return;
  const objects = [];
  const onObjectProperty = (name, _offset, _length, line, column) => {
    const names = objects.at(-1);
    if (names?.has(name) !== true)
      names?.add(name);
    else {
      const problem = "a property name appears twice in the same object";
      throw new JsonFaultError({ line: line + 1, column: column + 1, problem, isAfterValue: false });
    }
  };
  return catchFault(() => visit2(text, {
    onObjectBegin: () => void objects.push(new Set),
    onObjectEnd: () => void objects.pop(),
    onObjectProperty
  }));
}
function countMembers(value) {
  if (typeof value !== "object" || value === null)
    return 0;
  const inner = Array.isArray(value) ? value : Object.values(value);
  let count = Array.isArray(value) ? 0 : inner.length;
  for (const each of inner)
    if (typeof each === "object")
      count += countMembers(each);
  return count;
}
function catchFault(parse) {
  try {
    parse();
    return;
  } catch (error) {
    if (error instanceof JsonFaultError)
      return error.fault;
    throw error;
  }
}
function throwFault(code, _offset, _length, line, column) {
  const name = printParseErrorCode(code);
  const problem = problems2[name] ?? "this is not valid JSON";
  throw new JsonFaultError({
    line: line + 1,
    column: column + 1,
    problem,
    isAfterValue: name === endExpected
  });
}

// ../../src/routes/body-verdict.ts
function judgeBody(bytes, check, hint) {
  const parsed = parseJson(bytes, jsonMessages(hint));
  if ("detail" in parsed)
    return { malformed: parsed.detail };
  const faults = check(parsed.value);
  const [first, ...others] = faults;
  if (first === undefined)
    return parsed;
  const isList = Array.isArray(parsed.value) && others.length === 0 && first.pointer === "" && first.detail.startsWith("must be ");
  const list = hint === undefined ? "The body is a list." : `The body is a list. ${hint}`;
  return { detail: isList ? list : "Fix the problems listed in `errors`.", faults };
}
var toBulkHint = (bulk) => bulk && `To send more than one, use ${bulk} with one per line (application/x-ndjson).`;
function toRefusalProblem(refusal, findFurther = () => []) {
  if ("malformed" in refusal)
    return new HttpProblemError("malformed-body", { detail: refusal.malformed });
  const errors = [...refusal.faults, ...findFurther()];
  return new HttpProblemError("invalid-body", { detail: refusal.detail, errors });
}
var tooLarge = (maxBytes) => new HttpProblemError("body-too-large", { detail: `The body exceeds ${maxBytes} bytes.` });
function jsonMessages(hint) {
  return {
    notUtf8: "The body is not valid UTF-8 (RFC 8259 §8.1).",
    invalid(fault, text) {
      if (text === "")
        return "The body is empty. Send JSON (RFC 8259).";
      if (fault === undefined)
        return "The body is not valid JSON (RFC 8259).";
      const { line, column, problem, isAfterValue } = fault;
      const more = isAfterValue && hint !== undefined ? ` ${hint}` : "";
      return `The body is not valid JSON (RFC 8259): at line ${line}, column ${column}, ${problem}.${more}`;
    },
    ambiguous: ({ line, column, problem }) => `The body is ambiguous: at line ${line}, column ${column}, ${problem}. Remove one of them.`
  };
}

// ../../src/routes/generated/validators.js
var __commonJS = (cb, mod) => () => (mod || cb((mod = { exports: {} }).exports, mod), mod.exports);
var require_ucs2length = __commonJS(function(exports) {
  Object.defineProperty(exports, "__esModule", { value: true });
  function ucs2length(str) {
    const len = str.length;
    let length = 0;
    let pos = 0;
    let value;
    while (pos < len) {
      length++;
      value = str.charCodeAt(pos++);
      if (value >= 55296 && value <= 56319 && pos < len) {
        value = str.charCodeAt(pos);
        if ((value & 64512) === 56320)
          pos++;
      }
    }
    return length;
  }
  exports.default = ucs2length;
  ucs2length.code = 'require("ajv/dist/runtime/ucs2length").default';
});
var require_formats = __commonJS(function(exports) {
  Object.defineProperty(exports, "__esModule", { value: true });
  exports.formatNames = exports.fastFormats = exports.fullFormats = undefined;
  function fmtDef(validate, compare) {
    return { validate, compare };
  }
  exports.fullFormats = {
    date: fmtDef(date, compareDate),
    time: fmtDef(getTime(true), compareTime),
    "date-time": fmtDef(getDateTime(true), compareDateTime),
    "iso-time": fmtDef(getTime(), compareIsoTime),
    "iso-date-time": fmtDef(getDateTime(), compareIsoDateTime),
    duration: /^P(?!$)((\d+Y)?(\d+M)?(\d+D)?(T(?=\d)(\d+H)?(\d+M)?(\d+S)?)?|(\d+W)?)$/,
    uri,
    "uri-reference": /^(?:[a-z][a-z0-9+\-.]*:)?(?:\/?\/(?:(?:[a-z0-9\-._~!$&'()*+,;=:]|%[0-9a-f]{2})*@)?(?:\[(?:(?:(?:(?:[0-9a-f]{1,4}:){6}|::(?:[0-9a-f]{1,4}:){5}|(?:[0-9a-f]{1,4})?::(?:[0-9a-f]{1,4}:){4}|(?:(?:[0-9a-f]{1,4}:){0,1}[0-9a-f]{1,4})?::(?:[0-9a-f]{1,4}:){3}|(?:(?:[0-9a-f]{1,4}:){0,2}[0-9a-f]{1,4})?::(?:[0-9a-f]{1,4}:){2}|(?:(?:[0-9a-f]{1,4}:){0,3}[0-9a-f]{1,4})?::[0-9a-f]{1,4}:|(?:(?:[0-9a-f]{1,4}:){0,4}[0-9a-f]{1,4})?::)(?:[0-9a-f]{1,4}:[0-9a-f]{1,4}|(?:(?:25[0-5]|2[0-4]\d|[01]?\d\d?)\.){3}(?:25[0-5]|2[0-4]\d|[01]?\d\d?))|(?:(?:[0-9a-f]{1,4}:){0,5}[0-9a-f]{1,4})?::[0-9a-f]{1,4}|(?:(?:[0-9a-f]{1,4}:){0,6}[0-9a-f]{1,4})?::)|[Vv][0-9a-f]+\.[a-z0-9\-._~!$&'()*+,;=:]+)\]|(?:(?:25[0-5]|2[0-4]\d|[01]?\d\d?)\.){3}(?:25[0-5]|2[0-4]\d|[01]?\d\d?)|(?:[a-z0-9\-._~!$&'"()*+,;=]|%[0-9a-f]{2})*)(?::\d*)?(?:\/(?:[a-z0-9\-._~!$&'"()*+,;=:@]|%[0-9a-f]{2})*)*|\/(?:(?:[a-z0-9\-._~!$&'"()*+,;=:@]|%[0-9a-f]{2})+(?:\/(?:[a-z0-9\-._~!$&'"()*+,;=:@]|%[0-9a-f]{2})*)*)?|(?:[a-z0-9\-._~!$&'"()*+,;=:@]|%[0-9a-f]{2})+(?:\/(?:[a-z0-9\-._~!$&'"()*+,;=:@]|%[0-9a-f]{2})*)*)?(?:\?(?:[a-z0-9\-._~!$&'"()*+,;=:@/?]|%[0-9a-f]{2})*)?(?:#(?:[a-z0-9\-._~!$&'"()*+,;=:@/?]|%[0-9a-f]{2})*)?$/i,
    "uri-template": /^(?:(?:[^\x00-\x20"'<>%\\^`{|}]|%[0-9a-f]{2})|\{[+#./;?&=,!@|]?(?:[a-z0-9_]|%[0-9a-f]{2})+(?::[1-9][0-9]{0,3}|\*)?(?:,(?:[a-z0-9_]|%[0-9a-f]{2})+(?::[1-9][0-9]{0,3}|\*)?)*\})*$/i,
    url: /^(?:https?|ftp):\/\/(?:\S+(?::\S*)?@)?(?:(?!(?:10|127)(?:\.\d{1,3}){3})(?!(?:169\.254|192\.168)(?:\.\d{1,3}){2})(?!172\.(?:1[6-9]|2\d|3[0-1])(?:\.\d{1,3}){2})(?:[1-9]\d?|1\d\d|2[01]\d|22[0-3])(?:\.(?:1?\d{1,2}|2[0-4]\d|25[0-5])){2}(?:\.(?:[1-9]\d?|1\d\d|2[0-4]\d|25[0-4]))|(?:(?:[a-z0-9\u{00a1}-\u{ffff}]+-)*[a-z0-9\u{00a1}-\u{ffff}]+)(?:\.(?:[a-z0-9\u{00a1}-\u{ffff}]+-)*[a-z0-9\u{00a1}-\u{ffff}]+)*(?:\.(?:[a-z\u{00a1}-\u{ffff}]{2,})))(?::\d{2,5})?(?:\/[^\s]*)?$/iu,
    email: /^[a-z0-9!#$%&'*+/=?^_`{|}~-]+(?:\.[a-z0-9!#$%&'*+/=?^_`{|}~-]+)*@(?:[a-z0-9](?:[a-z0-9-]*[a-z0-9])?\.)+[a-z0-9](?:[a-z0-9-]*[a-z0-9])?$/i,
    hostname: /^(?=.{1,253}\.?$)[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?(?:\.[a-z0-9](?:[-0-9a-z]{0,61}[0-9a-z])?)*\.?$/i,
    ipv4: /^(?:(?:25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)\.){3}(?:25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)$/,
    ipv6: /^((([0-9a-f]{1,4}:){7}([0-9a-f]{1,4}|:))|(([0-9a-f]{1,4}:){6}(:[0-9a-f]{1,4}|((25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)(\.(25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)){3})|:))|(([0-9a-f]{1,4}:){5}(((:[0-9a-f]{1,4}){1,2})|:((25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)(\.(25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)){3})|:))|(([0-9a-f]{1,4}:){4}(((:[0-9a-f]{1,4}){1,3})|((:[0-9a-f]{1,4})?:((25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)(\.(25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)){3}))|:))|(([0-9a-f]{1,4}:){3}(((:[0-9a-f]{1,4}){1,4})|((:[0-9a-f]{1,4}){0,2}:((25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)(\.(25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)){3}))|:))|(([0-9a-f]{1,4}:){2}(((:[0-9a-f]{1,4}){1,5})|((:[0-9a-f]{1,4}){0,3}:((25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)(\.(25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)){3}))|:))|(([0-9a-f]{1,4}:){1}(((:[0-9a-f]{1,4}){1,6})|((:[0-9a-f]{1,4}){0,4}:((25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)(\.(25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)){3}))|:))|(:(((:[0-9a-f]{1,4}){1,7})|((:[0-9a-f]{1,4}){0,5}:((25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)(\.(25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)){3}))|:)))$/i,
    regex,
    uuid: /^(?:urn:uuid:)?[0-9a-f]{8}-(?:[0-9a-f]{4}-){3}[0-9a-f]{12}$/i,
    "json-pointer": /^(?:\/(?:[^~/]|~0|~1)*)*$/,
    "json-pointer-uri-fragment": /^#(?:\/(?:[a-z0-9_\-.!$&'()*+,;:=@]|%[0-9a-f]{2}|~0|~1)*)*$/i,
    "relative-json-pointer": /^(?:0|[1-9][0-9]*)(?:#|(?:\/(?:[^~/]|~0|~1)*)*)$/,
    byte,
    int32: { type: "number", validate: validateInt32 },
    int64: { type: "number", validate: validateInt64 },
    float: { type: "number", validate: validateNumber },
    double: { type: "number", validate: validateNumber },
    password: true,
    binary: true
  };
  exports.fastFormats = {
    ...exports.fullFormats,
    date: fmtDef(/^\d\d\d\d-[0-1]\d-[0-3]\d$/, compareDate),
    time: fmtDef(/^(?:[0-2]\d:[0-5]\d:[0-5]\d|23:59:60)(?:\.\d+)?(?:z|[+-]\d\d(?::?\d\d)?)$/i, compareTime),
    "date-time": fmtDef(/^\d\d\d\d-[0-1]\d-[0-3]\dt(?:[0-2]\d:[0-5]\d:[0-5]\d|23:59:60)(?:\.\d+)?(?:z|[+-]\d\d(?::?\d\d)?)$/i, compareDateTime),
    "iso-time": fmtDef(/^(?:[0-2]\d:[0-5]\d:[0-5]\d|23:59:60)(?:\.\d+)?(?:z|[+-]\d\d(?::?\d\d)?)?$/i, compareIsoTime),
    "iso-date-time": fmtDef(/^\d\d\d\d-[0-1]\d-[0-3]\d[t\s](?:[0-2]\d:[0-5]\d:[0-5]\d|23:59:60)(?:\.\d+)?(?:z|[+-]\d\d(?::?\d\d)?)?$/i, compareIsoDateTime),
    uri: /^(?:[a-z][a-z0-9+\-.]*:)(?:\/?\/)?[^\s]*$/i,
    "uri-reference": /^(?:(?:[a-z][a-z0-9+\-.]*:)?\/?\/)?(?:[^\\\s#][^\s#]*)?(?:#[^\\\s]*)?$/i,
    email: /^[a-z0-9.!#$%&'*+/=?^_`{|}~-]+@[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?(?:\.[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?)*$/i
  };
  exports.formatNames = Object.keys(exports.fullFormats);
  function isLeapYear(year) {
    return year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0);
  }
  var DATE = /^(\d\d\d\d)-(\d\d)-(\d\d)$/;
  var DAYS = [0, 31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];
  function date(str) {
    const matches = DATE.exec(str);
    if (!matches)
      return false;
    const year = +matches[1];
    const month = +matches[2];
    const day = +matches[3];
    return month >= 1 && month <= 12 && day >= 1 && day <= (month === 2 && isLeapYear(year) ? 29 : DAYS[month]);
  }
  function compareDate(d1, d2) {
    if (!(d1 && d2))
      return;
    if (d1 > d2)
      return 1;
    if (d1 < d2)
      return -1;
    return 0;
  }
  var TIME = /^(\d\d):(\d\d):(\d\d(?:\.\d+)?)(z|([+-])(\d\d)(?::?(\d\d))?)?$/i;
  function getTime(strictTimeZone) {
    return function time(str) {
      const matches = TIME.exec(str);
      if (!matches)
        return false;
      const hr = +matches[1];
      const min = +matches[2];
      const sec = +matches[3];
      const tz = matches[4];
      const tzSign = matches[5] === "-" ? -1 : 1;
      const tzH = +(matches[6] || 0);
      const tzM = +(matches[7] || 0);
      if (tzH > 23 || tzM > 59 || strictTimeZone && !tz)
        return false;
      if (hr <= 23 && min <= 59 && sec < 60)
        return true;
      const utcMin = min - tzM * tzSign;
      const utcHr = hr - tzH * tzSign - (utcMin < 0 ? 1 : 0);
      return (utcHr === 23 || utcHr === -1) && (utcMin === 59 || utcMin === -1) && sec < 61;
    };
  }
  function compareTime(s1, s2) {
    if (!(s1 && s2))
      return;
    const t1 = new Date("2020-01-01T" + s1).valueOf();
    const t2 = new Date("2020-01-01T" + s2).valueOf();
    if (!(t1 && t2))
      return;
    return t1 - t2;
  }
  function compareIsoTime(t1, t2) {
    if (!(t1 && t2))
      return;
    const a1 = TIME.exec(t1);
    const a2 = TIME.exec(t2);
    if (!(a1 && a2))
      return;
    t1 = a1[1] + a1[2] + a1[3];
    t2 = a2[1] + a2[2] + a2[3];
    if (t1 > t2)
      return 1;
    if (t1 < t2)
      return -1;
    return 0;
  }
  var DATE_TIME_SEPARATOR = /t|\s/i;
  function getDateTime(strictTimeZone) {
    const time = getTime(strictTimeZone);
    return function date_time(str) {
      const dateTime = str.split(DATE_TIME_SEPARATOR);
      return dateTime.length === 2 && date(dateTime[0]) && time(dateTime[1]);
    };
  }
  function compareDateTime(dt1, dt2) {
    if (!(dt1 && dt2))
      return;
    const d1 = new Date(dt1).valueOf();
    const d2 = new Date(dt2).valueOf();
    if (!(d1 && d2))
      return;
    return d1 - d2;
  }
  function compareIsoDateTime(dt1, dt2) {
    if (!(dt1 && dt2))
      return;
    const [d1, t1] = dt1.split(DATE_TIME_SEPARATOR);
    const [d2, t2] = dt2.split(DATE_TIME_SEPARATOR);
    const res = compareDate(d1, d2);
    if (res === undefined)
      return;
    return res || compareTime(t1, t2);
  }
  var NOT_URI_FRAGMENT = /\/|:/;
  var URI = /^(?:[a-z][a-z0-9+\-.]*:)(?:\/?\/(?:(?:[a-z0-9\-._~!$&'()*+,;=:]|%[0-9a-f]{2})*@)?(?:\[(?:(?:(?:(?:[0-9a-f]{1,4}:){6}|::(?:[0-9a-f]{1,4}:){5}|(?:[0-9a-f]{1,4})?::(?:[0-9a-f]{1,4}:){4}|(?:(?:[0-9a-f]{1,4}:){0,1}[0-9a-f]{1,4})?::(?:[0-9a-f]{1,4}:){3}|(?:(?:[0-9a-f]{1,4}:){0,2}[0-9a-f]{1,4})?::(?:[0-9a-f]{1,4}:){2}|(?:(?:[0-9a-f]{1,4}:){0,3}[0-9a-f]{1,4})?::[0-9a-f]{1,4}:|(?:(?:[0-9a-f]{1,4}:){0,4}[0-9a-f]{1,4})?::)(?:[0-9a-f]{1,4}:[0-9a-f]{1,4}|(?:(?:25[0-5]|2[0-4]\d|[01]?\d\d?)\.){3}(?:25[0-5]|2[0-4]\d|[01]?\d\d?))|(?:(?:[0-9a-f]{1,4}:){0,5}[0-9a-f]{1,4})?::[0-9a-f]{1,4}|(?:(?:[0-9a-f]{1,4}:){0,6}[0-9a-f]{1,4})?::)|[Vv][0-9a-f]+\.[a-z0-9\-._~!$&'()*+,;=:]+)\]|(?:(?:25[0-5]|2[0-4]\d|[01]?\d\d?)\.){3}(?:25[0-5]|2[0-4]\d|[01]?\d\d?)|(?:[a-z0-9\-._~!$&'()*+,;=]|%[0-9a-f]{2})*)(?::\d*)?(?:\/(?:[a-z0-9\-._~!$&'()*+,;=:@]|%[0-9a-f]{2})*)*|\/(?:(?:[a-z0-9\-._~!$&'()*+,;=:@]|%[0-9a-f]{2})+(?:\/(?:[a-z0-9\-._~!$&'()*+,;=:@]|%[0-9a-f]{2})*)*)?|(?:[a-z0-9\-._~!$&'()*+,;=:@]|%[0-9a-f]{2})+(?:\/(?:[a-z0-9\-._~!$&'()*+,;=:@]|%[0-9a-f]{2})*)*)(?:\?(?:[a-z0-9\-._~!$&'()*+,;=:@/?]|%[0-9a-f]{2})*)?(?:#(?:[a-z0-9\-._~!$&'()*+,;=:@/?]|%[0-9a-f]{2})*)?$/i;
  function uri(str) {
    return NOT_URI_FRAGMENT.test(str) && URI.test(str);
  }
  var BYTE = /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/gm;
  function byte(str) {
    BYTE.lastIndex = 0;
    return BYTE.test(str);
  }
  var MIN_INT32 = -(2 ** 31);
  var MAX_INT32 = 2 ** 31 - 1;
  function validateInt32(value) {
    return Number.isInteger(value) && value <= MAX_INT32 && value >= MIN_INT32;
  }
  function validateInt64(value) {
    return Number.isInteger(value);
  }
  function validateNumber() {
    return true;
  }
  var Z_ANCHOR = /[^\\]\\Z/;
  function regex(str) {
    if (Z_ANCHOR.test(str))
      return false;
    try {
      new RegExp(str);
      return true;
    } catch (e) {
      return false;
    }
  }
});
var maxFaults = 1000;
var maxNameLength = 128;
var maxPathLength = 1024;
var none2 = Object.freeze([]);
var ignored = new Set(["if"]);
var minMissing = 3;
function listFaults(validate, patternWords = {}) {
  return (value) => {
    if (isNested(value) && hasLongPath(value, 0))
      return [{ pointer: "", detail: "has errors under property names that are too long" }];
    if (validate(value))
      return none2;
    const reported = validate.errors.filter(({ keyword }) => !ignored.has(keyword));
    const empty = new Set(reported.filter(isEmptyText).map(({ instancePath }) => instancePath));
    const errors = reported.filter(({ keyword, instancePath }) => keyword !== "pattern" || !empty.has(instancePath));
    const described = errors.slice(0, maxFaults);
    const unrelated = findUnrelated(value, described);
    const faults = new Map;
    for (const error of described) {
      const fault = describeUnrelated(error, unrelated) ?? {
        pointer: pointerOf(error),
        detail: correctDay(detailOf(error, patternWords), value, error) + adviceOn(value, error)
      };
      const id = `${fault.pointer}
${fault.detail}`;
      if (!faults.has(id))
        faults.set(id, fault);
    }
    const left = errors.length - described.length;
    if (left > 0)
      faults.set("", { pointer: "", detail: `has ${left} more errors` });
    return [...faults.values()];
  };
}
function adviceOn(value, { instancePath }) {
  const found = valueAt(value, instancePath);
  if (found === null)
    return ", not null; omit it if it has no value";
  return found === "" ? "; omit it if it has no value" : "";
}
function isEmptyText({ keyword, params }) {
  return keyword === "minLength" && params.limit === 1;
}
var dateForms = { "yyyy-MM-dd": /^\d{4}-\d{2}-\d{2}$/, "MM-dd-yyyy": /^\d{2}-\d{2}-\d{4}$/ };
function correctDay(detail, value, { keyword, instancePath }) {
  if (keyword !== "pattern" && keyword !== "anyOf")
    return detail;
  const names = Object.keys(dateForms).filter((name) => detail.includes(name));
  if (names.length === 0)
    return detail;
  const text = valueAt(value, instancePath);
  const isDay = typeof text === "string" && names.some((name) => dateForms[name].test(text));
  return isDay ? "is a date that does not exist" : detail;
}
function hasLongPath(value, length) {
  if (length > maxPathLength)
    return true;
  if (Array.isArray(value))
    return value.some((item) => isNested(item) && hasLongPath(item, length));
  if (!Object.values(value).some(isNested))
    return false;
  for (const name in value) {
    if (isNested(value[name]) && hasLongPath(value[name], length + name.length))
      return true;
  }
  return false;
}
function isNested(value) {
  return typeof value === "object" && value !== null;
}
function findUnrelated(value, errors) {
  const found = new Map;
  if (errors.length <= minMissing)
    return found;
  for (const { keyword, instancePath, params } of errors) {
    if (keyword !== "required" && keyword !== "additionalProperties")
      continue;
    const one = found.get(instancePath) ?? { missing: new Set, surplus: new Set };
    if (keyword === "required")
      one.missing.add(params.missingProperty);
    else
      one.surplus.add(params.additionalProperty);
    found.set(instancePath, one);
  }
  for (const [pointer, { missing, surplus }] of found) {
    const isUnrelated = missing.size >= minMissing && surplus.size > 0 && Object.keys(valueAt(value, pointer)).length === surplus.size;
    if (!isUnrelated)
      found.delete(pointer);
  }
  return found;
}
function describeUnrelated({ keyword, instancePath }, unrelated) {
  if (keyword !== "required" && keyword !== "additionalProperties")
    return;
  const members = unrelated.get(instancePath);
  if (members === undefined)
    return;
  const names = [...members.missing].join(", ");
  return { pointer: instancePath, detail: `has none of the expected properties: ${names}` };
}
function valueAt(value, pointer) {
  let found = value;
  for (const step of pointer.split("/").slice(1)) {
    found = found[step.replaceAll("~1", "/").replaceAll("~0", "~")];
  }
  return found;
}
function append(all, errors) {
  for (const error of errors)
    all.push(error);
  return all;
}
function pointerOf({ instancePath, params }) {
  const name = params.missingProperty ?? params.additionalProperty ?? params.propertyName;
  if (name === undefined)
    return instancePath;
  const cut = name.length > maxNameLength ? `${name.slice(0, maxNameLength)}…` : name;
  return `${instancePath}/${cut.toWellFormed().replaceAll("~", "~0").replaceAll("/", "~1")}`;
}
function detailOf({ keyword, params, message }, patternWords) {
  switch (keyword) {
    case "required":
      return "is required";
    case "dependentRequired":
      return `is required together with ${params.property}`;
    case "additionalProperties":
      return params.allowed.length > 0 ? `is not an allowed property; allowed properties are ${params.allowed.join(", ")}` : "is not an allowed property";
    case "type":
      return `must be ${[params.type].flat().map(withArticle).join(" or ")}`;
    case "const":
      return `must be ${JSON.stringify(params.allowedValue)}`;
    case "enum":
      return `must be one of ${params.allowedValues.map((allowed) => JSON.stringify(allowed)).join(", ")}`;
    case "minLength":
      return `must have at least ${counted(params.limit, "character")}`;
    case "maxLength":
      return `must have at most ${counted(params.limit, "character")}`;
    case "minProperties":
      return `must have at least ${params.limit === 1 ? "1 property" : `${params.limit} properties`}`;
    case "maxProperties":
      return `must have at most ${params.limit === 1 ? "1 property" : `${params.limit} properties`}`;
    case "minItems":
      return `must have at least ${counted(params.limit, "item")}`;
    case "maxItems":
      return `must have at most ${counted(params.limit, "item")}`;
    case "minimum":
    case "maximum":
    case "exclusiveMinimum":
    case "exclusiveMaximum":
      return `must be ${params.comparison} ${params.limit}`;
    case "pattern":
      return patternWords[params.pattern] ?? "has an invalid format";
    case "format":
      return `must be a valid ${params.format}`;
    case "anyOf":
      return params.titles.length > 0 ? `must be ${params.titles.join(" or ")}` : message;
    case "oneOf":
      return params.titles.length > 0 ? `must be exactly one of ${params.titles.join(", ")}` : message;
    default:
      return message;
  }
}
function withArticle(type) {
  if (type === "null")
    return "null";
  return /^[aio]/.test(type) ? `an ${type}` : `a ${type}`;
}
function counted(limit, unit) {
  return `${limit} ${unit}${limit === 1 ? "" : "s"}`;
}
var pattern272 = new RegExp("^planbase; (hit(; ttl=-[0-9]+)?|fwd=(miss(; stored)?|request|bypass))$", "u");
var func3 = Object.prototype.hasOwnProperty;
var func0 = require_ucs2length().default;
var pattern1 = new RegExp("^[A-Za-z0-9._~-]{1,2048}$", "u");
var pattern0 = new RegExp("^(?!\\.{1,2}$)[^\\u0000-\\u001F\\u007F\\uD800-\\uDFFF\\uFFFD]+$", "u");
var pattern5 = new RegExp("^[^\\u0000-\\u001F\\u007F\\uD800-\\uDFFF]+$", "u");
var pattern3 = new RegExp('^"[A-Za-z0-9._~-]{1,64}"$', "u");
var formats4 = require_formats().fullFormats["date-time"];
var pattern10 = new RegExp("^[^\\u0000-\\u001F\\u007F\\uD800-\\uDFFF]*$", "u");
var pattern29 = new RegExp("^[0-9]{5}$", "u");
var pattern31 = new RegExp("^[0-9]{1,5}$", "u");
var pattern17 = new RegExp("^(?!0000)(?:[0-9]{4}-(?:(?:0[13578]|1[02])-(?:0[1-9]|[12][0-9]|3[01])|(?:0[469]|11)-(?:0[1-9]|[12][0-9]|30)|02-(?:0[1-9]|1[0-9]|2[0-8]))|(?:[0-9]{2}(?:0[48]|[2468][048]|[13579][26])|(?:[02468][048]|[13579][26])00)-02-29)$", "u");
var pattern34 = new RegExp("^(0|1[5-9]|[2-5][0-9]|6[0-4])$", "u");
var pattern37 = new RegExp("^[a-z0-9][a-z0-9-]*$", "u");
var pattern16 = new RegExp("^(?:(?:(?:0[13578]|1[02])-(?:0[1-9]|[12][0-9]|3[01])|(?:0[469]|11)-(?:0[1-9]|[12][0-9]|30)|02-(?:0[1-9]|1[0-9]|2[0-8]))-(?!0000)[0-9]{4}|02-29-(?!0000)(?:[0-9]{2}(?:0[48]|[2468][048]|[13579][26])|(?:[02468][048]|[13579][26])00))$", "u");
var pattern22 = new RegExp("^[A-Z]{2}$", "u");
var pattern25 = new RegExp("^[A-Za-z][A-Za-z0-9_-]*$", "u");
var pattern26 = new RegExp("^https?://[^\\u0000-\\u0020\\u007F\\uD800-\\uDFFF]+$", "u");
var pattern28 = new RegExp("^[^\\uD800-\\uDFFF]*$", "u");
var checkCounty = validate1063;
function validate1063(data, { instancePath = "", parentData, parentDataProperty, rootData = data, dynamicAnchors = {} } = {}) {
  let vErrors = null;
  let errors = 0;
  if (typeof data === "string") {
    if (data.length > 5 && func0(data) > 5) {
      const err0 = { instancePath, schemaPath: "components#/$defs/County/maxLength", keyword: "maxLength", params: { limit: 5 }, message: "must NOT have more than 5 characters" };
      if (vErrors === null) {
        vErrors = [err0];
      } else {
        vErrors.push(err0);
      }
      errors++;
    }
    if (data.length < 10 && func0(data) < 5) {
      const err1 = { instancePath, schemaPath: "components#/$defs/County/minLength", keyword: "minLength", params: { limit: 5 }, message: "must NOT have fewer than 5 characters" };
      if (vErrors === null) {
        vErrors = [err1];
      } else {
        vErrors.push(err1);
      }
      errors++;
    }
    if (!pattern29.test(data)) {
      const err2 = { instancePath, schemaPath: "components#/$defs/County/pattern", keyword: "pattern", params: { pattern: "^[0-9]{5}$" }, message: 'must match pattern "' + "^[0-9]{5}$" + '"' };
      if (vErrors === null) {
        vErrors = [err2];
      } else {
        vErrors.push(err2);
      }
      errors++;
    }
  } else {
    const err3 = { instancePath, schemaPath: "components#/$defs/County/type", keyword: "type", params: { type: "string" }, message: "must be string" };
    if (vErrors === null) {
      vErrors = [err3];
    } else {
      vErrors.push(err3);
    }
    errors++;
  }
  validate1063.errors = vErrors;
  return errors === 0;
}
var pattern100 = new RegExp("^[0-9a-f]{32}$", "u");
var pattern4 = new RegExp('^(?:\\*|(?:(?:W/)?"[\\x21\\x23-\\x7e\\x80-\\xff]*"[ \\t]*)?(?:,[ \\t]*(?:(?:W/)?"[\\x21\\x23-\\x7e\\x80-\\xff]*"[ \\t]*)?)*)$', "u");
var checkFindPlacesQueryLimit = validate1027;
function validate1027(data, { instancePath = "", parentData, parentDataProperty, rootData = data, dynamicAnchors = {} } = {}) {
  let vErrors = null;
  let errors = 0;
  if (!(typeof data == "number" && (!(data % 1) && !isNaN(data)) && isFinite(data))) {
    const err0 = { instancePath, schemaPath: "#/type", keyword: "type", params: { type: "integer" }, message: "must be integer" };
    if (vErrors === null) {
      vErrors = [err0];
    } else {
      vErrors.push(err0);
    }
    errors++;
  }
  if (typeof data == "number" && isFinite(data)) {
    if (data > 50 || isNaN(data)) {
      const err1 = { instancePath, schemaPath: "#/maximum", keyword: "maximum", params: { comparison: "<=", limit: 50 }, message: "must be <= 50" };
      if (vErrors === null) {
        vErrors = [err1];
      } else {
        vErrors.push(err1);
      }
      errors++;
    }
    if (data < 1 || isNaN(data)) {
      const err2 = { instancePath, schemaPath: "#/minimum", keyword: "minimum", params: { comparison: ">=", limit: 1 }, message: "must be >= 1" };
      if (vErrors === null) {
        vErrors = [err2];
      } else {
        vErrors.push(err2);
      }
      errors++;
    }
  }
  validate1027.errors = vErrors;
  return errors === 0;
}
var checkGetMarketPathPlanYear = validate1028;
function validate1028(data, { instancePath = "", parentData, parentDataProperty, rootData = data, dynamicAnchors = {} } = {}) {
  let vErrors = null;
  let errors = 0;
  if (!(typeof data == "number" && (!(data % 1) && !isNaN(data)) && isFinite(data))) {
    const err0 = { instancePath, schemaPath: "#/type", keyword: "type", params: { type: "integer" }, message: "must be integer" };
    if (vErrors === null) {
      vErrors = [err0];
    } else {
      vErrors.push(err0);
    }
    errors++;
  }
  if (typeof data == "number" && isFinite(data)) {
    if (data > 2999 || isNaN(data)) {
      const err1 = { instancePath, schemaPath: "#/maximum", keyword: "maximum", params: { comparison: "<=", limit: 2999 }, message: "must be <= 2999" };
      if (vErrors === null) {
        vErrors = [err1];
      } else {
        vErrors.push(err1);
      }
      errors++;
    }
    if (data < 1900 || isNaN(data)) {
      const err2 = { instancePath, schemaPath: "#/minimum", keyword: "minimum", params: { comparison: ">=", limit: 1900 }, message: "must be >= 1900" };
      if (vErrors === null) {
        vErrors = [err2];
      } else {
        vErrors.push(err2);
      }
      errors++;
    }
  }
  validate1028.errors = vErrors;
  return errors === 0;
}
var formats24 = require_formats().fullFormats.int32;
var checkGroupQuoteRequest = validate1087;
var schema421 = { type: "object", additionalProperties: false, required: ["kind", "employees"], properties: { kind: { type: "string", enum: ["small-group", "ichra"] }, planYear: { type: "integer", minimum: 1900, maximum: 2999 }, effectiveDate: { $ref: "#/$defs/Day" }, org: { $ref: "#/$defs/Org" }, employees: { type: "array", minItems: 1, maxItems: 5000, if: { minItems: 5001 }, else: { items: { $ref: "#/$defs/GroupEmployee" } } }, county: { $ref: "#/$defs/County" }, zipCode: { type: "string", minLength: 5, maxLength: 5, pattern: "^[0-9]{5}$" }, contribution: { type: "object", additionalProperties: false, properties: { employee: { $ref: "#/$defs/Contribution" }, dependents: { $ref: "#/$defs/Contribution" } } }, exchange: { type: "string", enum: ["on", "off", "any"] }, filter: { $ref: "#/$defs/QuoteFilter" }, offset: { type: "integer", minimum: 0, maximum: 1e5 }, limit: { type: "integer", minimum: 0, maximum: 1000 }, include: { type: "array", maxItems: 1, if: { minItems: 2 }, else: { items: { type: "string", enum: ["shares"] } } }, allowance: { $ref: "#/$defs/MonthlyPrice" } } };
var schema424 = { type: "object", additionalProperties: false, properties: { people: { type: "array", maxItems: 50, if: { minItems: 51 }, else: { items: { type: "object", additionalProperties: false, properties: { age: { type: "number" }, usesTobacco: { type: "boolean" }, relationship: { type: "string", enum: ["self", "spouse", "dependent"] } } } } }, county: { type: "string", maxLength: 64 }, zipCode: { type: "string", maxLength: 64 }, income: { type: "number" }, allowance: { type: "number" } } };
function validate190(data, { instancePath = "", parentData, parentDataProperty, rootData = data, dynamicAnchors = {} } = {}) {
  let vErrors = null;
  let errors = 0;
  if (data && typeof data == "object" && !Array.isArray(data)) {
    for (const key0 of Object.keys(data)) {
      if (!(key0 === "percent" || key0 === "amount")) {
        const err0 = { instancePath, schemaPath: "#/additionalProperties", keyword: "additionalProperties", params: { additionalProperty: key0, allowed: ["percent", "amount"] }, message: "must NOT have additional properties" };
        if (vErrors === null) {
          vErrors = [err0];
        } else {
          vErrors.push(err0);
        }
        errors++;
      }
    }
    if (data.percent !== undefined && func3.call(data, "percent")) {
      let data0 = data.percent;
      if (typeof data0 == "number" && isFinite(data0)) {
        if (data0 > 100 || isNaN(data0)) {
          const err1 = { instancePath: instancePath + "/percent", schemaPath: "#/properties/percent/maximum", keyword: "maximum", params: { comparison: "<=", limit: 100 }, message: "must be <= 100" };
          if (vErrors === null) {
            vErrors = [err1];
          } else {
            vErrors.push(err1);
          }
          errors++;
        }
        if (data0 < 0 || isNaN(data0)) {
          const err2 = { instancePath: instancePath + "/percent", schemaPath: "#/properties/percent/minimum", keyword: "minimum", params: { comparison: ">=", limit: 0 }, message: "must be >= 0" };
          if (vErrors === null) {
            vErrors = [err2];
          } else {
            vErrors.push(err2);
          }
          errors++;
        }
      } else {
        const err3 = { instancePath: instancePath + "/percent", schemaPath: "#/properties/percent/type", keyword: "type", params: { type: "number" }, message: "must be number" };
        if (vErrors === null) {
          vErrors = [err3];
        } else {
          vErrors.push(err3);
        }
        errors++;
      }
    }
    if (data.amount !== undefined && func3.call(data, "amount")) {
      let data1 = data.amount;
      if (typeof data1 == "number" && isFinite(data1)) {
        if (data1 > 1e5 || isNaN(data1)) {
          const err4 = { instancePath: instancePath + "/amount", schemaPath: "#/$defs/MonthlyPrice/maximum", keyword: "maximum", params: { comparison: "<=", limit: 1e5 }, message: "must be <= 100000" };
          if (vErrors === null) {
            vErrors = [err4];
          } else {
            vErrors.push(err4);
          }
          errors++;
        }
        if (data1 < 0 || isNaN(data1)) {
          const err5 = { instancePath: instancePath + "/amount", schemaPath: "#/$defs/MonthlyPrice/minimum", keyword: "minimum", params: { comparison: ">=", limit: 0 }, message: "must be >= 0" };
          if (vErrors === null) {
            vErrors = [err5];
          } else {
            vErrors.push(err5);
          }
          errors++;
        }
      } else {
        const err6 = { instancePath: instancePath + "/amount", schemaPath: "#/$defs/MonthlyPrice/type", keyword: "type", params: { type: "number" }, message: "must be number" };
        if (vErrors === null) {
          vErrors = [err6];
        } else {
          vErrors.push(err6);
        }
        errors++;
      }
    }
  } else {
    const err7 = { instancePath, schemaPath: "#/type", keyword: "type", params: { type: "object" }, message: "must be object" };
    if (vErrors === null) {
      vErrors = [err7];
    } else {
      vErrors.push(err7);
    }
    errors++;
  }
  validate190.errors = vErrors;
  return errors === 0;
}
var schema296 = { type: "object", additionalProperties: false, properties: { metalLevel: { type: "array", maxItems: 10, if: { minItems: 11 }, else: { items: { $ref: "#/$defs/Words" } } }, planType: { type: "array", maxItems: 10, if: { minItems: 11 }, else: { items: { $ref: "#/$defs/Words" } } }, issuer: { type: "array", maxItems: 50, if: { minItems: 51 }, else: { items: { $ref: "#/$defs/Words" } } }, objectId: { type: "array", maxItems: 20, if: { minItems: 21 }, else: { items: { $ref: "#/$defs/ObjectId" } } }, deductibleMax: { $ref: "#/$defs/Dollars" }, netPremiumMax: { $ref: "#/$defs/Dollars" }, isHsaEligible: { type: "boolean" }, isStandardized: { type: "boolean" }, hasChildDental: { type: "boolean" }, hasAdultDental: { type: "boolean" } } };
function validate149(data, { instancePath = "", parentData, parentDataProperty, rootData = data, dynamicAnchors = {} } = {}) {
  let vErrors = null;
  let errors = 0;
  if (data && typeof data == "object" && !Array.isArray(data)) {
    for (const key0 of Object.keys(data)) {
      if (!func3.call(schema296.properties, key0)) {
        const err0 = { instancePath, schemaPath: "#/additionalProperties", keyword: "additionalProperties", params: { additionalProperty: key0, allowed: ["metalLevel", "planType", "issuer", "objectId", "deductibleMax", "netPremiumMax", "isHsaEligible", "isStandardized", "hasChildDental", "hasAdultDental"] }, message: "must NOT have additional properties" };
        if (vErrors === null) {
          vErrors = [err0];
        } else {
          vErrors.push(err0);
        }
        errors++;
      }
    }
    if (data.metalLevel !== undefined && func3.call(data, "metalLevel")) {
      let data0 = data.metalLevel;
      const _errs4 = errors;
      let valid1 = true;
      const _errs5 = errors;
      if (Array.isArray(data0)) {
        if (data0.length < 11) {
          const err1 = {};
          if (vErrors === null) {
            vErrors = [err1];
          } else {
            vErrors.push(err1);
          }
          errors++;
        }
      }
      var _valid0 = _errs5 === errors;
      errors = _errs4;
      if (vErrors !== null) {
        if (_errs4) {
          vErrors.length = _errs4;
        } else {
          vErrors = null;
        }
      }
      if (!_valid0) {
        const _errs6 = errors;
        if (Array.isArray(data0)) {
          const len0 = data0.length;
          for (let i0 = 0;i0 < len0; i0++) {
            let data1 = data0[i0];
            if (typeof data1 === "string") {
              if (data1.length > 256 && func0(data1) > 256) {
                const err2 = { instancePath: instancePath + "/metalLevel/" + i0, schemaPath: "#/$defs/Words/maxLength", keyword: "maxLength", params: { limit: 256 }, message: "must NOT have more than 256 characters" };
                if (vErrors === null) {
                  vErrors = [err2];
                } else {
                  vErrors.push(err2);
                }
                errors++;
              }
              if (data1.length < 2 && func0(data1) < 1) {
                const err3 = { instancePath: instancePath + "/metalLevel/" + i0, schemaPath: "#/$defs/Words/minLength", keyword: "minLength", params: { limit: 1 }, message: "must NOT have fewer than 1 characters" };
                if (vErrors === null) {
                  vErrors = [err3];
                } else {
                  vErrors.push(err3);
                }
                errors++;
              }
              if (!pattern5.test(data1)) {
                const err4 = { instancePath: instancePath + "/metalLevel/" + i0, schemaPath: "#/$defs/Words/pattern", keyword: "pattern", params: { pattern: "^[^\\u0000-\\u001F\\u007F\\uD800-\\uDFFF]+$" }, message: 'must match pattern "' + "^[^\\u0000-\\u001F\\u007F\\uD800-\\uDFFF]+$" + '"' };
                if (vErrors === null) {
                  vErrors = [err4];
                } else {
                  vErrors.push(err4);
                }
                errors++;
              }
            } else {
              const err5 = { instancePath: instancePath + "/metalLevel/" + i0, schemaPath: "#/$defs/Words/type", keyword: "type", params: { type: "string" }, message: "must be string" };
              if (vErrors === null) {
                vErrors = [err5];
              } else {
                vErrors.push(err5);
              }
              errors++;
            }
          }
        }
        var _valid0 = _errs6 === errors;
        valid1 = _valid0;
      }
      if (!valid1) {
        const err6 = { instancePath: instancePath + "/metalLevel", schemaPath: "#/properties/metalLevel/if", keyword: "if", params: { failingKeyword: "else" }, message: 'must match "else" schema' };
        if (vErrors === null) {
          vErrors = [err6];
        } else {
          vErrors.push(err6);
        }
        errors++;
      }
      if (Array.isArray(data0)) {
        if (data0.length > 10) {
          const err7 = { instancePath: instancePath + "/metalLevel", schemaPath: "#/properties/metalLevel/maxItems", keyword: "maxItems", params: { limit: 10 }, message: "must NOT have more than 10 items" };
          if (vErrors === null) {
            vErrors = [err7];
          } else {
            vErrors.push(err7);
          }
          errors++;
        }
      } else {
        const err8 = { instancePath: instancePath + "/metalLevel", schemaPath: "#/properties/metalLevel/type", keyword: "type", params: { type: "array" }, message: "must be array" };
        if (vErrors === null) {
          vErrors = [err8];
        } else {
          vErrors.push(err8);
        }
        errors++;
      }
    }
    if (data.planType !== undefined && func3.call(data, "planType")) {
      let data2 = data.planType;
      const _errs12 = errors;
      let valid5 = true;
      const _errs13 = errors;
      if (Array.isArray(data2)) {
        if (data2.length < 11) {
          const err9 = {};
          if (vErrors === null) {
            vErrors = [err9];
          } else {
            vErrors.push(err9);
          }
          errors++;
        }
      }
      var _valid1 = _errs13 === errors;
      errors = _errs12;
      if (vErrors !== null) {
        if (_errs12) {
          vErrors.length = _errs12;
        } else {
          vErrors = null;
        }
      }
      if (!_valid1) {
        const _errs14 = errors;
        if (Array.isArray(data2)) {
          const len1 = data2.length;
          for (let i1 = 0;i1 < len1; i1++) {
            let data3 = data2[i1];
            if (typeof data3 === "string") {
              if (data3.length > 256 && func0(data3) > 256) {
                const err10 = { instancePath: instancePath + "/planType/" + i1, schemaPath: "#/$defs/Words/maxLength", keyword: "maxLength", params: { limit: 256 }, message: "must NOT have more than 256 characters" };
                if (vErrors === null) {
                  vErrors = [err10];
                } else {
                  vErrors.push(err10);
                }
                errors++;
              }
              if (data3.length < 2 && func0(data3) < 1) {
                const err11 = { instancePath: instancePath + "/planType/" + i1, schemaPath: "#/$defs/Words/minLength", keyword: "minLength", params: { limit: 1 }, message: "must NOT have fewer than 1 characters" };
                if (vErrors === null) {
                  vErrors = [err11];
                } else {
                  vErrors.push(err11);
                }
                errors++;
              }
              if (!pattern5.test(data3)) {
                const err12 = { instancePath: instancePath + "/planType/" + i1, schemaPath: "#/$defs/Words/pattern", keyword: "pattern", params: { pattern: "^[^\\u0000-\\u001F\\u007F\\uD800-\\uDFFF]+$" }, message: 'must match pattern "' + "^[^\\u0000-\\u001F\\u007F\\uD800-\\uDFFF]+$" + '"' };
                if (vErrors === null) {
                  vErrors = [err12];
                } else {
                  vErrors.push(err12);
                }
                errors++;
              }
            } else {
              const err13 = { instancePath: instancePath + "/planType/" + i1, schemaPath: "#/$defs/Words/type", keyword: "type", params: { type: "string" }, message: "must be string" };
              if (vErrors === null) {
                vErrors = [err13];
              } else {
                vErrors.push(err13);
              }
              errors++;
            }
          }
        }
        var _valid1 = _errs14 === errors;
        valid5 = _valid1;
      }
      if (!valid5) {
        const err14 = { instancePath: instancePath + "/planType", schemaPath: "#/properties/planType/if", keyword: "if", params: { failingKeyword: "else" }, message: 'must match "else" schema' };
        if (vErrors === null) {
          vErrors = [err14];
        } else {
          vErrors.push(err14);
        }
        errors++;
      }
      if (Array.isArray(data2)) {
        if (data2.length > 10) {
          const err15 = { instancePath: instancePath + "/planType", schemaPath: "#/properties/planType/maxItems", keyword: "maxItems", params: { limit: 10 }, message: "must NOT have more than 10 items" };
          if (vErrors === null) {
            vErrors = [err15];
          } else {
            vErrors.push(err15);
          }
          errors++;
        }
      } else {
        const err16 = { instancePath: instancePath + "/planType", schemaPath: "#/properties/planType/type", keyword: "type", params: { type: "array" }, message: "must be array" };
        if (vErrors === null) {
          vErrors = [err16];
        } else {
          vErrors.push(err16);
        }
        errors++;
      }
    }
    if (data.issuer !== undefined && func3.call(data, "issuer")) {
      let data4 = data.issuer;
      const _errs20 = errors;
      let valid9 = true;
      const _errs21 = errors;
      if (Array.isArray(data4)) {
        if (data4.length < 51) {
          const err17 = {};
          if (vErrors === null) {
            vErrors = [err17];
          } else {
            vErrors.push(err17);
          }
          errors++;
        }
      }
      var _valid2 = _errs21 === errors;
      errors = _errs20;
      if (vErrors !== null) {
        if (_errs20) {
          vErrors.length = _errs20;
        } else {
          vErrors = null;
        }
      }
      if (!_valid2) {
        const _errs22 = errors;
        if (Array.isArray(data4)) {
          const len2 = data4.length;
          for (let i2 = 0;i2 < len2; i2++) {
            let data5 = data4[i2];
            if (typeof data5 === "string") {
              if (data5.length > 256 && func0(data5) > 256) {
                const err18 = { instancePath: instancePath + "/issuer/" + i2, schemaPath: "#/$defs/Words/maxLength", keyword: "maxLength", params: { limit: 256 }, message: "must NOT have more than 256 characters" };
                if (vErrors === null) {
                  vErrors = [err18];
                } else {
                  vErrors.push(err18);
                }
                errors++;
              }
              if (data5.length < 2 && func0(data5) < 1) {
                const err19 = { instancePath: instancePath + "/issuer/" + i2, schemaPath: "#/$defs/Words/minLength", keyword: "minLength", params: { limit: 1 }, message: "must NOT have fewer than 1 characters" };
                if (vErrors === null) {
                  vErrors = [err19];
                } else {
                  vErrors.push(err19);
                }
                errors++;
              }
              if (!pattern5.test(data5)) {
                const err20 = { instancePath: instancePath + "/issuer/" + i2, schemaPath: "#/$defs/Words/pattern", keyword: "pattern", params: { pattern: "^[^\\u0000-\\u001F\\u007F\\uD800-\\uDFFF]+$" }, message: 'must match pattern "' + "^[^\\u0000-\\u001F\\u007F\\uD800-\\uDFFF]+$" + '"' };
                if (vErrors === null) {
                  vErrors = [err20];
                } else {
                  vErrors.push(err20);
                }
                errors++;
              }
            } else {
              const err21 = { instancePath: instancePath + "/issuer/" + i2, schemaPath: "#/$defs/Words/type", keyword: "type", params: { type: "string" }, message: "must be string" };
              if (vErrors === null) {
                vErrors = [err21];
              } else {
                vErrors.push(err21);
              }
              errors++;
            }
          }
        }
        var _valid2 = _errs22 === errors;
        valid9 = _valid2;
      }
      if (!valid9) {
        const err22 = { instancePath: instancePath + "/issuer", schemaPath: "#/properties/issuer/if", keyword: "if", params: { failingKeyword: "else" }, message: 'must match "else" schema' };
        if (vErrors === null) {
          vErrors = [err22];
        } else {
          vErrors.push(err22);
        }
        errors++;
      }
      if (Array.isArray(data4)) {
        if (data4.length > 50) {
          const err23 = { instancePath: instancePath + "/issuer", schemaPath: "#/properties/issuer/maxItems", keyword: "maxItems", params: { limit: 50 }, message: "must NOT have more than 50 items" };
          if (vErrors === null) {
            vErrors = [err23];
          } else {
            vErrors.push(err23);
          }
          errors++;
        }
      } else {
        const err24 = { instancePath: instancePath + "/issuer", schemaPath: "#/properties/issuer/type", keyword: "type", params: { type: "array" }, message: "must be array" };
        if (vErrors === null) {
          vErrors = [err24];
        } else {
          vErrors.push(err24);
        }
        errors++;
      }
    }
    if (data.objectId !== undefined && func3.call(data, "objectId")) {
      let data6 = data.objectId;
      const _errs28 = errors;
      let valid13 = true;
      const _errs29 = errors;
      if (Array.isArray(data6)) {
        if (data6.length < 21) {
          const err25 = {};
          if (vErrors === null) {
            vErrors = [err25];
          } else {
            vErrors.push(err25);
          }
          errors++;
        }
      }
      var _valid3 = _errs29 === errors;
      errors = _errs28;
      if (vErrors !== null) {
        if (_errs28) {
          vErrors.length = _errs28;
        } else {
          vErrors = null;
        }
      }
      if (!_valid3) {
        const _errs30 = errors;
        if (Array.isArray(data6)) {
          const len3 = data6.length;
          for (let i3 = 0;i3 < len3; i3++) {
            let data7 = data6[i3];
            if (typeof data7 === "string") {
              if (data7.length > 128 && func0(data7) > 128) {
                const err26 = { instancePath: instancePath + "/objectId/" + i3, schemaPath: "#/$defs/ObjectId/maxLength", keyword: "maxLength", params: { limit: 128 }, message: "must NOT have more than 128 characters" };
                if (vErrors === null) {
                  vErrors = [err26];
                } else {
                  vErrors.push(err26);
                }
                errors++;
              }
              if (data7.length < 2 && func0(data7) < 1) {
                const err27 = { instancePath: instancePath + "/objectId/" + i3, schemaPath: "#/$defs/ObjectId/minLength", keyword: "minLength", params: { limit: 1 }, message: "must NOT have fewer than 1 characters" };
                if (vErrors === null) {
                  vErrors = [err27];
                } else {
                  vErrors.push(err27);
                }
                errors++;
              }
              if (!pattern0.test(data7)) {
                const err28 = { instancePath: instancePath + "/objectId/" + i3, schemaPath: "#/$defs/ObjectId/pattern", keyword: "pattern", params: { pattern: "^(?!\\.{1,2}$)[^\\u0000-\\u001F\\u007F\\uD800-\\uDFFF\\uFFFD]+$" }, message: 'must match pattern "' + "^(?!\\.{1,2}$)[^\\u0000-\\u001F\\u007F\\uD800-\\uDFFF\\uFFFD]+$" + '"' };
                if (vErrors === null) {
                  vErrors = [err28];
                } else {
                  vErrors.push(err28);
                }
                errors++;
              }
            } else {
              const err29 = { instancePath: instancePath + "/objectId/" + i3, schemaPath: "#/$defs/ObjectId/type", keyword: "type", params: { type: "string" }, message: "must be string" };
              if (vErrors === null) {
                vErrors = [err29];
              } else {
                vErrors.push(err29);
              }
              errors++;
            }
          }
        }
        var _valid3 = _errs30 === errors;
        valid13 = _valid3;
      }
      if (!valid13) {
        const err30 = { instancePath: instancePath + "/objectId", schemaPath: "#/properties/objectId/if", keyword: "if", params: { failingKeyword: "else" }, message: 'must match "else" schema' };
        if (vErrors === null) {
          vErrors = [err30];
        } else {
          vErrors.push(err30);
        }
        errors++;
      }
      if (Array.isArray(data6)) {
        if (data6.length > 20) {
          const err31 = { instancePath: instancePath + "/objectId", schemaPath: "#/properties/objectId/maxItems", keyword: "maxItems", params: { limit: 20 }, message: "must NOT have more than 20 items" };
          if (vErrors === null) {
            vErrors = [err31];
          } else {
            vErrors.push(err31);
          }
          errors++;
        }
      } else {
        const err32 = { instancePath: instancePath + "/objectId", schemaPath: "#/properties/objectId/type", keyword: "type", params: { type: "array" }, message: "must be array" };
        if (vErrors === null) {
          vErrors = [err32];
        } else {
          vErrors.push(err32);
        }
        errors++;
      }
    }
    if (data.deductibleMax !== undefined && func3.call(data, "deductibleMax")) {
      let data8 = data.deductibleMax;
      if (typeof data8 == "number" && isFinite(data8)) {
        if (data8 < 0 || isNaN(data8)) {
          const err33 = { instancePath: instancePath + "/deductibleMax", schemaPath: "#/$defs/Dollars/minimum", keyword: "minimum", params: { comparison: ">=", limit: 0 }, message: "must be >= 0" };
          if (vErrors === null) {
            vErrors = [err33];
          } else {
            vErrors.push(err33);
          }
          errors++;
        }
      } else {
        const err34 = { instancePath: instancePath + "/deductibleMax", schemaPath: "#/$defs/Dollars/type", keyword: "type", params: { type: "number" }, message: "must be number" };
        if (vErrors === null) {
          vErrors = [err34];
        } else {
          vErrors.push(err34);
        }
        errors++;
      }
    }
    if (data.netPremiumMax !== undefined && func3.call(data, "netPremiumMax")) {
      let data9 = data.netPremiumMax;
      if (typeof data9 == "number" && isFinite(data9)) {
        if (data9 < 0 || isNaN(data9)) {
          const err35 = { instancePath: instancePath + "/netPremiumMax", schemaPath: "#/$defs/Dollars/minimum", keyword: "minimum", params: { comparison: ">=", limit: 0 }, message: "must be >= 0" };
          if (vErrors === null) {
            vErrors = [err35];
          } else {
            vErrors.push(err35);
          }
          errors++;
        }
      } else {
        const err36 = { instancePath: instancePath + "/netPremiumMax", schemaPath: "#/$defs/Dollars/type", keyword: "type", params: { type: "number" }, message: "must be number" };
        if (vErrors === null) {
          vErrors = [err36];
        } else {
          vErrors.push(err36);
        }
        errors++;
      }
    }
    if (data.isHsaEligible !== undefined && func3.call(data, "isHsaEligible")) {
      if (typeof data.isHsaEligible !== "boolean") {
        const err37 = { instancePath: instancePath + "/isHsaEligible", schemaPath: "#/properties/isHsaEligible/type", keyword: "type", params: { type: "boolean" }, message: "must be boolean" };
        if (vErrors === null) {
          vErrors = [err37];
        } else {
          vErrors.push(err37);
        }
        errors++;
      }
    }
    if (data.isStandardized !== undefined && func3.call(data, "isStandardized")) {
      if (typeof data.isStandardized !== "boolean") {
        const err38 = { instancePath: instancePath + "/isStandardized", schemaPath: "#/properties/isStandardized/type", keyword: "type", params: { type: "boolean" }, message: "must be boolean" };
        if (vErrors === null) {
          vErrors = [err38];
        } else {
          vErrors.push(err38);
        }
        errors++;
      }
    }
    if (data.hasChildDental !== undefined && func3.call(data, "hasChildDental")) {
      if (typeof data.hasChildDental !== "boolean") {
        const err39 = { instancePath: instancePath + "/hasChildDental", schemaPath: "#/properties/hasChildDental/type", keyword: "type", params: { type: "boolean" }, message: "must be boolean" };
        if (vErrors === null) {
          vErrors = [err39];
        } else {
          vErrors.push(err39);
        }
        errors++;
      }
    }
    if (data.hasAdultDental !== undefined && func3.call(data, "hasAdultDental")) {
      if (typeof data.hasAdultDental !== "boolean") {
        const err40 = { instancePath: instancePath + "/hasAdultDental", schemaPath: "#/properties/hasAdultDental/type", keyword: "type", params: { type: "boolean" }, message: "must be boolean" };
        if (vErrors === null) {
          vErrors = [err40];
        } else {
          vErrors.push(err40);
        }
        errors++;
      }
    }
  } else {
    const err41 = { instancePath, schemaPath: "#/type", keyword: "type", params: { type: "object" }, message: "must be object" };
    if (vErrors === null) {
      vErrors = [err41];
    } else {
      vErrors.push(err41);
    }
    errors++;
  }
  validate149.errors = vErrors;
  return errors === 0;
}
function validate1088(data, { instancePath = "", parentData, parentDataProperty, rootData = data, dynamicAnchors = {} } = {}) {
  let vErrors = null;
  let errors = 0;
  if (data && typeof data == "object" && !Array.isArray(data)) {
    if (data.kind === undefined || !func3.call(data, "kind")) {
      const err0 = { instancePath, schemaPath: "#/required", keyword: "required", params: { missingProperty: "kind" }, message: "must have required property '" + "kind" + "'" };
      if (vErrors === null) {
        vErrors = [err0];
      } else {
        vErrors.push(err0);
      }
      errors++;
    }
    if (data.employees === undefined || !func3.call(data, "employees")) {
      const err1 = { instancePath, schemaPath: "#/required", keyword: "required", params: { missingProperty: "employees" }, message: "must have required property '" + "employees" + "'" };
      if (vErrors === null) {
        vErrors = [err1];
      } else {
        vErrors.push(err1);
      }
      errors++;
    }
    for (const key0 of Object.keys(data)) {
      if (!func3.call(schema421.properties, key0)) {
        const err2 = { instancePath, schemaPath: "#/additionalProperties", keyword: "additionalProperties", params: { additionalProperty: key0, allowed: ["kind", "planYear", "effectiveDate", "org", "employees", "county", "zipCode", "contribution", "exchange", "filter", "offset", "limit", "include", "allowance"] }, message: "must NOT have additional properties" };
        if (vErrors === null) {
          vErrors = [err2];
        } else {
          vErrors.push(err2);
        }
        errors++;
      }
    }
    if (data.kind !== undefined && func3.call(data, "kind")) {
      let data0 = data.kind;
      if (typeof data0 !== "string") {
        const err3 = { instancePath: instancePath + "/kind", schemaPath: "#/properties/kind/type", keyword: "type", params: { type: "string" }, message: "must be string" };
        if (vErrors === null) {
          vErrors = [err3];
        } else {
          vErrors.push(err3);
        }
        errors++;
      }
      if (!(data0 === "small-group" || data0 === "ichra")) {
        const err4 = { instancePath: instancePath + "/kind", schemaPath: "#/properties/kind/enum", keyword: "enum", params: { allowedValues: schema421.properties.kind.enum }, message: "must be equal to one of the allowed values" };
        if (vErrors === null) {
          vErrors = [err4];
        } else {
          vErrors.push(err4);
        }
        errors++;
      }
    }
    if (data.planYear !== undefined && func3.call(data, "planYear")) {
      let data1 = data.planYear;
      if (!(typeof data1 == "number" && (!(data1 % 1) && !isNaN(data1)) && isFinite(data1))) {
        const err5 = { instancePath: instancePath + "/planYear", schemaPath: "#/properties/planYear/type", keyword: "type", params: { type: "integer" }, message: "must be integer" };
        if (vErrors === null) {
          vErrors = [err5];
        } else {
          vErrors.push(err5);
        }
        errors++;
      }
      if (typeof data1 == "number" && isFinite(data1)) {
        if (data1 > 2999 || isNaN(data1)) {
          const err6 = { instancePath: instancePath + "/planYear", schemaPath: "#/properties/planYear/maximum", keyword: "maximum", params: { comparison: "<=", limit: 2999 }, message: "must be <= 2999" };
          if (vErrors === null) {
            vErrors = [err6];
          } else {
            vErrors.push(err6);
          }
          errors++;
        }
        if (data1 < 1900 || isNaN(data1)) {
          const err7 = { instancePath: instancePath + "/planYear", schemaPath: "#/properties/planYear/minimum", keyword: "minimum", params: { comparison: ">=", limit: 1900 }, message: "must be >= 1900" };
          if (vErrors === null) {
            vErrors = [err7];
          } else {
            vErrors.push(err7);
          }
          errors++;
        }
      }
    }
    if (data.effectiveDate !== undefined && func3.call(data, "effectiveDate")) {
      let data2 = data.effectiveDate;
      if (typeof data2 === "string") {
        if (!pattern17.test(data2)) {
          const err8 = { instancePath: instancePath + "/effectiveDate", schemaPath: "#/$defs/Day/pattern", keyword: "pattern", params: { pattern: "^(?!0000)(?:[0-9]{4}-(?:(?:0[13578]|1[02])-(?:0[1-9]|[12][0-9]|3[01])|(?:0[469]|11)-(?:0[1-9]|[12][0-9]|30)|02-(?:0[1-9]|1[0-9]|2[0-8]))|(?:[0-9]{2}(?:0[48]|[2468][048]|[13579][26])|(?:[02468][048]|[13579][26])00)-02-29)$" }, message: 'must match pattern "' + "^(?!0000)(?:[0-9]{4}-(?:(?:0[13578]|1[02])-(?:0[1-9]|[12][0-9]|3[01])|(?:0[469]|11)-(?:0[1-9]|[12][0-9]|30)|02-(?:0[1-9]|1[0-9]|2[0-8]))|(?:[0-9]{2}(?:0[48]|[2468][048]|[13579][26])|(?:[02468][048]|[13579][26])00)-02-29)$" + '"' };
          if (vErrors === null) {
            vErrors = [err8];
          } else {
            vErrors.push(err8);
          }
          errors++;
        }
      } else {
        const err9 = { instancePath: instancePath + "/effectiveDate", schemaPath: "#/$defs/Day/type", keyword: "type", params: { type: "string" }, message: "must be string" };
        if (vErrors === null) {
          vErrors = [err9];
        } else {
          vErrors.push(err9);
        }
        errors++;
      }
    }
    if (data.org !== undefined && func3.call(data, "org")) {
      let data3 = data.org;
      if (typeof data3 === "string") {
        if (data3.length > 255 && func0(data3) > 255) {
          const err10 = { instancePath: instancePath + "/org", schemaPath: "#/$defs/Org/maxLength", keyword: "maxLength", params: { limit: 255 }, message: "must NOT have more than 255 characters" };
          if (vErrors === null) {
            vErrors = [err10];
          } else {
            vErrors.push(err10);
          }
          errors++;
        }
        if (data3.length < 2 && func0(data3) < 1) {
          const err11 = { instancePath: instancePath + "/org", schemaPath: "#/$defs/Org/minLength", keyword: "minLength", params: { limit: 1 }, message: "must NOT have fewer than 1 characters" };
          if (vErrors === null) {
            vErrors = [err11];
          } else {
            vErrors.push(err11);
          }
          errors++;
        }
        if (!pattern5.test(data3)) {
          const err12 = { instancePath: instancePath + "/org", schemaPath: "#/$defs/Org/pattern", keyword: "pattern", params: { pattern: "^[^\\u0000-\\u001F\\u007F\\uD800-\\uDFFF]+$" }, message: 'must match pattern "' + "^[^\\u0000-\\u001F\\u007F\\uD800-\\uDFFF]+$" + '"' };
          if (vErrors === null) {
            vErrors = [err12];
          } else {
            vErrors.push(err12);
          }
          errors++;
        }
      } else {
        const err13 = { instancePath: instancePath + "/org", schemaPath: "#/$defs/Org/type", keyword: "type", params: { type: "string" }, message: "must be string" };
        if (vErrors === null) {
          vErrors = [err13];
        } else {
          vErrors.push(err13);
        }
        errors++;
      }
    }
    if (data.employees !== undefined && func3.call(data, "employees")) {
      let data4 = data.employees;
      const _errs14 = errors;
      let valid3 = true;
      const _errs15 = errors;
      if (Array.isArray(data4)) {
        if (data4.length < 5001) {
          const err14 = {};
          if (vErrors === null) {
            vErrors = [err14];
          } else {
            vErrors.push(err14);
          }
          errors++;
        }
      }
      var _valid0 = _errs15 === errors;
      errors = _errs14;
      if (vErrors !== null) {
        if (_errs14) {
          vErrors.length = _errs14;
        } else {
          vErrors = null;
        }
      }
      if (!_valid0) {
        const _errs16 = errors;
        if (Array.isArray(data4)) {
          const len0 = data4.length;
          for (let i0 = 0;i0 < len0; i0++) {
            let data5 = data4[i0];
            if (data5 && typeof data5 == "object" && !Array.isArray(data5)) {
              for (const key1 of Object.keys(data5)) {
                if (!(key1 === "people" || key1 === "county" || key1 === "zipCode" || key1 === "income" || key1 === "allowance")) {
                  const err15 = { instancePath: instancePath + "/employees/" + i0, schemaPath: "#/$defs/GroupEmployee/additionalProperties", keyword: "additionalProperties", params: { additionalProperty: key1, allowed: ["people", "county", "zipCode", "income", "allowance"] }, message: "must NOT have additional properties" };
                  if (vErrors === null) {
                    vErrors = [err15];
                  } else {
                    vErrors.push(err15);
                  }
                  errors++;
                }
              }
              if (data5.people !== undefined && func3.call(data5, "people")) {
                let data6 = data5.people;
                const _errs23 = errors;
                let valid8 = true;
                const _errs24 = errors;
                if (Array.isArray(data6)) {
                  if (data6.length < 51) {
                    const err16 = {};
                    if (vErrors === null) {
                      vErrors = [err16];
                    } else {
                      vErrors.push(err16);
                    }
                    errors++;
                  }
                }
                var _valid1 = _errs24 === errors;
                errors = _errs23;
                if (vErrors !== null) {
                  if (_errs23) {
                    vErrors.length = _errs23;
                  } else {
                    vErrors = null;
                  }
                }
                if (!_valid1) {
                  const _errs25 = errors;
                  if (Array.isArray(data6)) {
                    const len1 = data6.length;
                    for (let i1 = 0;i1 < len1; i1++) {
                      let data7 = data6[i1];
                      if (data7 && typeof data7 == "object" && !Array.isArray(data7)) {
                        for (const key2 of Object.keys(data7)) {
                          if (!(key2 === "age" || key2 === "usesTobacco" || key2 === "relationship")) {
                            const err17 = { instancePath: instancePath + "/employees/" + i0 + "/people/" + i1, schemaPath: "#/$defs/GroupEmployee/properties/people/else/items/additionalProperties", keyword: "additionalProperties", params: { additionalProperty: key2, allowed: ["age", "usesTobacco", "relationship"] }, message: "must NOT have additional properties" };
                            if (vErrors === null) {
                              vErrors = [err17];
                            } else {
                              vErrors.push(err17);
                            }
                            errors++;
                          }
                        }
                        if (data7.age !== undefined && func3.call(data7, "age")) {
                          let data8 = data7.age;
                          if (!(typeof data8 == "number" && isFinite(data8))) {
                            const err18 = { instancePath: instancePath + "/employees/" + i0 + "/people/" + i1 + "/age", schemaPath: "#/$defs/GroupEmployee/properties/people/else/items/properties/age/type", keyword: "type", params: { type: "number" }, message: "must be number" };
                            if (vErrors === null) {
                              vErrors = [err18];
                            } else {
                              vErrors.push(err18);
                            }
                            errors++;
                          }
                        }
                        if (data7.usesTobacco !== undefined && func3.call(data7, "usesTobacco")) {
                          if (typeof data7.usesTobacco !== "boolean") {
                            const err19 = { instancePath: instancePath + "/employees/" + i0 + "/people/" + i1 + "/usesTobacco", schemaPath: "#/$defs/GroupEmployee/properties/people/else/items/properties/usesTobacco/type", keyword: "type", params: { type: "boolean" }, message: "must be boolean" };
                            if (vErrors === null) {
                              vErrors = [err19];
                            } else {
                              vErrors.push(err19);
                            }
                            errors++;
                          }
                        }
                        if (data7.relationship !== undefined && func3.call(data7, "relationship")) {
                          let data10 = data7.relationship;
                          if (typeof data10 !== "string") {
                            const err20 = { instancePath: instancePath + "/employees/" + i0 + "/people/" + i1 + "/relationship", schemaPath: "#/$defs/GroupEmployee/properties/people/else/items/properties/relationship/type", keyword: "type", params: { type: "string" }, message: "must be string" };
                            if (vErrors === null) {
                              vErrors = [err20];
                            } else {
                              vErrors.push(err20);
                            }
                            errors++;
                          }
                          if (!(data10 === "self" || data10 === "spouse" || data10 === "dependent")) {
                            const err21 = { instancePath: instancePath + "/employees/" + i0 + "/people/" + i1 + "/relationship", schemaPath: "#/$defs/GroupEmployee/properties/people/else/items/properties/relationship/enum", keyword: "enum", params: { allowedValues: schema424.properties.people.else.items.properties.relationship.enum }, message: "must be equal to one of the allowed values" };
                            if (vErrors === null) {
                              vErrors = [err21];
                            } else {
                              vErrors.push(err21);
                            }
                            errors++;
                          }
                        }
                      } else {
                        const err22 = { instancePath: instancePath + "/employees/" + i0 + "/people/" + i1, schemaPath: "#/$defs/GroupEmployee/properties/people/else/items/type", keyword: "type", params: { type: "object" }, message: "must be object" };
                        if (vErrors === null) {
                          vErrors = [err22];
                        } else {
                          vErrors.push(err22);
                        }
                        errors++;
                      }
                    }
                  }
                  var _valid1 = _errs25 === errors;
                  valid8 = _valid1;
                }
                if (!valid8) {
                  const err23 = { instancePath: instancePath + "/employees/" + i0 + "/people", schemaPath: "#/$defs/GroupEmployee/properties/people/if", keyword: "if", params: { failingKeyword: "else" }, message: 'must match "else" schema' };
                  if (vErrors === null) {
                    vErrors = [err23];
                  } else {
                    vErrors.push(err23);
                  }
                  errors++;
                }
                if (Array.isArray(data6)) {
                  if (data6.length > 50) {
                    const err24 = { instancePath: instancePath + "/employees/" + i0 + "/people", schemaPath: "#/$defs/GroupEmployee/properties/people/maxItems", keyword: "maxItems", params: { limit: 50 }, message: "must NOT have more than 50 items" };
                    if (vErrors === null) {
                      vErrors = [err24];
                    } else {
                      vErrors.push(err24);
                    }
                    errors++;
                  }
                } else {
                  const err25 = { instancePath: instancePath + "/employees/" + i0 + "/people", schemaPath: "#/$defs/GroupEmployee/properties/people/type", keyword: "type", params: { type: "array" }, message: "must be array" };
                  if (vErrors === null) {
                    vErrors = [err25];
                  } else {
                    vErrors.push(err25);
                  }
                  errors++;
                }
              }
              if (data5.county !== undefined && func3.call(data5, "county")) {
                let data11 = data5.county;
                if (typeof data11 === "string") {
                  if (data11.length > 64 && func0(data11) > 64) {
                    const err26 = { instancePath: instancePath + "/employees/" + i0 + "/county", schemaPath: "#/$defs/GroupEmployee/properties/county/maxLength", keyword: "maxLength", params: { limit: 64 }, message: "must NOT have more than 64 characters" };
                    if (vErrors === null) {
                      vErrors = [err26];
                    } else {
                      vErrors.push(err26);
                    }
                    errors++;
                  }
                } else {
                  const err27 = { instancePath: instancePath + "/employees/" + i0 + "/county", schemaPath: "#/$defs/GroupEmployee/properties/county/type", keyword: "type", params: { type: "string" }, message: "must be string" };
                  if (vErrors === null) {
                    vErrors = [err27];
                  } else {
                    vErrors.push(err27);
                  }
                  errors++;
                }
              }
              if (data5.zipCode !== undefined && func3.call(data5, "zipCode")) {
                let data12 = data5.zipCode;
                if (typeof data12 === "string") {
                  if (data12.length > 64 && func0(data12) > 64) {
                    const err28 = { instancePath: instancePath + "/employees/" + i0 + "/zipCode", schemaPath: "#/$defs/GroupEmployee/properties/zipCode/maxLength", keyword: "maxLength", params: { limit: 64 }, message: "must NOT have more than 64 characters" };
                    if (vErrors === null) {
                      vErrors = [err28];
                    } else {
                      vErrors.push(err28);
                    }
                    errors++;
                  }
                } else {
                  const err29 = { instancePath: instancePath + "/employees/" + i0 + "/zipCode", schemaPath: "#/$defs/GroupEmployee/properties/zipCode/type", keyword: "type", params: { type: "string" }, message: "must be string" };
                  if (vErrors === null) {
                    vErrors = [err29];
                  } else {
                    vErrors.push(err29);
                  }
                  errors++;
                }
              }
              if (data5.income !== undefined && func3.call(data5, "income")) {
                let data13 = data5.income;
                if (!(typeof data13 == "number" && isFinite(data13))) {
                  const err30 = { instancePath: instancePath + "/employees/" + i0 + "/income", schemaPath: "#/$defs/GroupEmployee/properties/income/type", keyword: "type", params: { type: "number" }, message: "must be number" };
                  if (vErrors === null) {
                    vErrors = [err30];
                  } else {
                    vErrors.push(err30);
                  }
                  errors++;
                }
              }
              if (data5.allowance !== undefined && func3.call(data5, "allowance")) {
                let data14 = data5.allowance;
                if (!(typeof data14 == "number" && isFinite(data14))) {
                  const err31 = { instancePath: instancePath + "/employees/" + i0 + "/allowance", schemaPath: "#/$defs/GroupEmployee/properties/allowance/type", keyword: "type", params: { type: "number" }, message: "must be number" };
                  if (vErrors === null) {
                    vErrors = [err31];
                  } else {
                    vErrors.push(err31);
                  }
                  errors++;
                }
              }
            } else {
              const err32 = { instancePath: instancePath + "/employees/" + i0, schemaPath: "#/$defs/GroupEmployee/type", keyword: "type", params: { type: "object" }, message: "must be object" };
              if (vErrors === null) {
                vErrors = [err32];
              } else {
                vErrors.push(err32);
              }
              errors++;
            }
          }
        }
        var _valid0 = _errs16 === errors;
        valid3 = _valid0;
      }
      if (!valid3) {
        const err33 = { instancePath: instancePath + "/employees", schemaPath: "#/properties/employees/if", keyword: "if", params: { failingKeyword: "else" }, message: 'must match "else" schema' };
        if (vErrors === null) {
          vErrors = [err33];
        } else {
          vErrors.push(err33);
        }
        errors++;
      }
      if (Array.isArray(data4)) {
        if (data4.length > 5000) {
          const err34 = { instancePath: instancePath + "/employees", schemaPath: "#/properties/employees/maxItems", keyword: "maxItems", params: { limit: 5000 }, message: "must NOT have more than 5000 items" };
          if (vErrors === null) {
            vErrors = [err34];
          } else {
            vErrors.push(err34);
          }
          errors++;
        }
        if (data4.length < 1) {
          const err35 = { instancePath: instancePath + "/employees", schemaPath: "#/properties/employees/minItems", keyword: "minItems", params: { limit: 1 }, message: "must NOT have fewer than 1 items" };
          if (vErrors === null) {
            vErrors = [err35];
          } else {
            vErrors.push(err35);
          }
          errors++;
        }
      } else {
        const err36 = { instancePath: instancePath + "/employees", schemaPath: "#/properties/employees/type", keyword: "type", params: { type: "array" }, message: "must be array" };
        if (vErrors === null) {
          vErrors = [err36];
        } else {
          vErrors.push(err36);
        }
        errors++;
      }
    }
    if (data.county !== undefined && func3.call(data, "county")) {
      let data15 = data.county;
      if (typeof data15 === "string") {
        if (data15.length > 5 && func0(data15) > 5) {
          const err37 = { instancePath: instancePath + "/county", schemaPath: "#/$defs/County/maxLength", keyword: "maxLength", params: { limit: 5 }, message: "must NOT have more than 5 characters" };
          if (vErrors === null) {
            vErrors = [err37];
          } else {
            vErrors.push(err37);
          }
          errors++;
        }
        if (data15.length < 10 && func0(data15) < 5) {
          const err38 = { instancePath: instancePath + "/county", schemaPath: "#/$defs/County/minLength", keyword: "minLength", params: { limit: 5 }, message: "must NOT have fewer than 5 characters" };
          if (vErrors === null) {
            vErrors = [err38];
          } else {
            vErrors.push(err38);
          }
          errors++;
        }
        if (!pattern29.test(data15)) {
          const err39 = { instancePath: instancePath + "/county", schemaPath: "#/$defs/County/pattern", keyword: "pattern", params: { pattern: "^[0-9]{5}$" }, message: 'must match pattern "' + "^[0-9]{5}$" + '"' };
          if (vErrors === null) {
            vErrors = [err39];
          } else {
            vErrors.push(err39);
          }
          errors++;
        }
      } else {
        const err40 = { instancePath: instancePath + "/county", schemaPath: "#/$defs/County/type", keyword: "type", params: { type: "string" }, message: "must be string" };
        if (vErrors === null) {
          vErrors = [err40];
        } else {
          vErrors.push(err40);
        }
        errors++;
      }
    }
    if (data.zipCode !== undefined && func3.call(data, "zipCode")) {
      let data16 = data.zipCode;
      if (typeof data16 === "string") {
        if (data16.length > 5 && func0(data16) > 5) {
          const err41 = { instancePath: instancePath + "/zipCode", schemaPath: "#/properties/zipCode/maxLength", keyword: "maxLength", params: { limit: 5 }, message: "must NOT have more than 5 characters" };
          if (vErrors === null) {
            vErrors = [err41];
          } else {
            vErrors.push(err41);
          }
          errors++;
        }
        if (data16.length < 10 && func0(data16) < 5) {
          const err42 = { instancePath: instancePath + "/zipCode", schemaPath: "#/properties/zipCode/minLength", keyword: "minLength", params: { limit: 5 }, message: "must NOT have fewer than 5 characters" };
          if (vErrors === null) {
            vErrors = [err42];
          } else {
            vErrors.push(err42);
          }
          errors++;
        }
        if (!pattern29.test(data16)) {
          const err43 = { instancePath: instancePath + "/zipCode", schemaPath: "#/properties/zipCode/pattern", keyword: "pattern", params: { pattern: "^[0-9]{5}$" }, message: 'must match pattern "' + "^[0-9]{5}$" + '"' };
          if (vErrors === null) {
            vErrors = [err43];
          } else {
            vErrors.push(err43);
          }
          errors++;
        }
      } else {
        const err44 = { instancePath: instancePath + "/zipCode", schemaPath: "#/properties/zipCode/type", keyword: "type", params: { type: "string" }, message: "must be string" };
        if (vErrors === null) {
          vErrors = [err44];
        } else {
          vErrors.push(err44);
        }
        errors++;
      }
    }
    if (data.contribution !== undefined && func3.call(data, "contribution")) {
      let data17 = data.contribution;
      if (data17 && typeof data17 == "object" && !Array.isArray(data17)) {
        for (const key3 of Object.keys(data17)) {
          if (!(key3 === "employee" || key3 === "dependents")) {
            const err45 = { instancePath: instancePath + "/contribution", schemaPath: "#/properties/contribution/additionalProperties", keyword: "additionalProperties", params: { additionalProperty: key3, allowed: ["employee", "dependents"] }, message: "must NOT have additional properties" };
            if (vErrors === null) {
              vErrors = [err45];
            } else {
              vErrors.push(err45);
            }
            errors++;
          }
        }
        if (data17.employee !== undefined && func3.call(data17, "employee")) {
          if (!validate190(data17.employee, { instancePath: instancePath + "/contribution/employee", parentData: data17, parentDataProperty: "employee", rootData, dynamicAnchors })) {
            vErrors = vErrors === null ? validate190.errors : append(vErrors, validate190.errors);
            errors = vErrors.length;
          }
        }
        if (data17.dependents !== undefined && func3.call(data17, "dependents")) {
          if (!validate190(data17.dependents, { instancePath: instancePath + "/contribution/dependents", parentData: data17, parentDataProperty: "dependents", rootData, dynamicAnchors })) {
            vErrors = vErrors === null ? validate190.errors : append(vErrors, validate190.errors);
            errors = vErrors.length;
          }
        }
      } else {
        const err46 = { instancePath: instancePath + "/contribution", schemaPath: "#/properties/contribution/type", keyword: "type", params: { type: "object" }, message: "must be object" };
        if (vErrors === null) {
          vErrors = [err46];
        } else {
          vErrors.push(err46);
        }
        errors++;
      }
    }
    if (data.exchange !== undefined && func3.call(data, "exchange")) {
      let data20 = data.exchange;
      if (typeof data20 !== "string") {
        const err47 = { instancePath: instancePath + "/exchange", schemaPath: "#/properties/exchange/type", keyword: "type", params: { type: "string" }, message: "must be string" };
        if (vErrors === null) {
          vErrors = [err47];
        } else {
          vErrors.push(err47);
        }
        errors++;
      }
      if (!(data20 === "on" || data20 === "off" || data20 === "any")) {
        const err48 = { instancePath: instancePath + "/exchange", schemaPath: "#/properties/exchange/enum", keyword: "enum", params: { allowedValues: schema421.properties.exchange.enum }, message: "must be equal to one of the allowed values" };
        if (vErrors === null) {
          vErrors = [err48];
        } else {
          vErrors.push(err48);
        }
        errors++;
      }
    }
    if (data.filter !== undefined && func3.call(data, "filter")) {
      if (!validate149(data.filter, { instancePath: instancePath + "/filter", parentData: data, parentDataProperty: "filter", rootData, dynamicAnchors })) {
        vErrors = vErrors === null ? validate149.errors : append(vErrors, validate149.errors);
        errors = vErrors.length;
      }
    }
    if (data.offset !== undefined && func3.call(data, "offset")) {
      let data22 = data.offset;
      if (!(typeof data22 == "number" && (!(data22 % 1) && !isNaN(data22)) && isFinite(data22))) {
        const err49 = { instancePath: instancePath + "/offset", schemaPath: "#/properties/offset/type", keyword: "type", params: { type: "integer" }, message: "must be integer" };
        if (vErrors === null) {
          vErrors = [err49];
        } else {
          vErrors.push(err49);
        }
        errors++;
      }
      if (typeof data22 == "number" && isFinite(data22)) {
        if (data22 > 1e5 || isNaN(data22)) {
          const err50 = { instancePath: instancePath + "/offset", schemaPath: "#/properties/offset/maximum", keyword: "maximum", params: { comparison: "<=", limit: 1e5 }, message: "must be <= 100000" };
          if (vErrors === null) {
            vErrors = [err50];
          } else {
            vErrors.push(err50);
          }
          errors++;
        }
        if (data22 < 0 || isNaN(data22)) {
          const err51 = { instancePath: instancePath + "/offset", schemaPath: "#/properties/offset/minimum", keyword: "minimum", params: { comparison: ">=", limit: 0 }, message: "must be >= 0" };
          if (vErrors === null) {
            vErrors = [err51];
          } else {
            vErrors.push(err51);
          }
          errors++;
        }
      }
    }
    if (data.limit !== undefined && func3.call(data, "limit")) {
      let data23 = data.limit;
      if (!(typeof data23 == "number" && (!(data23 % 1) && !isNaN(data23)) && isFinite(data23))) {
        const err52 = { instancePath: instancePath + "/limit", schemaPath: "#/properties/limit/type", keyword: "type", params: { type: "integer" }, message: "must be integer" };
        if (vErrors === null) {
          vErrors = [err52];
        } else {
          vErrors.push(err52);
        }
        errors++;
      }
      if (typeof data23 == "number" && isFinite(data23)) {
        if (data23 > 1000 || isNaN(data23)) {
          const err53 = { instancePath: instancePath + "/limit", schemaPath: "#/properties/limit/maximum", keyword: "maximum", params: { comparison: "<=", limit: 1000 }, message: "must be <= 1000" };
          if (vErrors === null) {
            vErrors = [err53];
          } else {
            vErrors.push(err53);
          }
          errors++;
        }
        if (data23 < 0 || isNaN(data23)) {
          const err54 = { instancePath: instancePath + "/limit", schemaPath: "#/properties/limit/minimum", keyword: "minimum", params: { comparison: ">=", limit: 0 }, message: "must be >= 0" };
          if (vErrors === null) {
            vErrors = [err54];
          } else {
            vErrors.push(err54);
          }
          errors++;
        }
      }
    }
    if (data.include !== undefined && func3.call(data, "include")) {
      let data24 = data.include;
      const _errs62 = errors;
      let valid14 = true;
      const _errs63 = errors;
      if (Array.isArray(data24)) {
        if (data24.length < 2) {
          const err55 = {};
          if (vErrors === null) {
            vErrors = [err55];
          } else {
            vErrors.push(err55);
          }
          errors++;
        }
      }
      var _valid2 = _errs63 === errors;
      errors = _errs62;
      if (vErrors !== null) {
        if (_errs62) {
          vErrors.length = _errs62;
        } else {
          vErrors = null;
        }
      }
      if (!_valid2) {
        const _errs64 = errors;
        if (Array.isArray(data24)) {
          const len2 = data24.length;
          for (let i2 = 0;i2 < len2; i2++) {
            let data25 = data24[i2];
            if (typeof data25 !== "string") {
              const err56 = { instancePath: instancePath + "/include/" + i2, schemaPath: "#/properties/include/else/items/type", keyword: "type", params: { type: "string" }, message: "must be string" };
              if (vErrors === null) {
                vErrors = [err56];
              } else {
                vErrors.push(err56);
              }
              errors++;
            }
            if (!(data25 === "shares")) {
              const err57 = { instancePath: instancePath + "/include/" + i2, schemaPath: "#/properties/include/else/items/enum", keyword: "enum", params: { allowedValues: schema421.properties.include.else.items.enum }, message: "must be equal to one of the allowed values" };
              if (vErrors === null) {
                vErrors = [err57];
              } else {
                vErrors.push(err57);
              }
              errors++;
            }
          }
        }
        var _valid2 = _errs64 === errors;
        valid14 = _valid2;
      }
      if (!valid14) {
        const err58 = { instancePath: instancePath + "/include", schemaPath: "#/properties/include/if", keyword: "if", params: { failingKeyword: "else" }, message: 'must match "else" schema' };
        if (vErrors === null) {
          vErrors = [err58];
        } else {
          vErrors.push(err58);
        }
        errors++;
      }
      if (Array.isArray(data24)) {
        if (data24.length > 1) {
          const err59 = { instancePath: instancePath + "/include", schemaPath: "#/properties/include/maxItems", keyword: "maxItems", params: { limit: 1 }, message: "must NOT have more than 1 items" };
          if (vErrors === null) {
            vErrors = [err59];
          } else {
            vErrors.push(err59);
          }
          errors++;
        }
      } else {
        const err60 = { instancePath: instancePath + "/include", schemaPath: "#/properties/include/type", keyword: "type", params: { type: "array" }, message: "must be array" };
        if (vErrors === null) {
          vErrors = [err60];
        } else {
          vErrors.push(err60);
        }
        errors++;
      }
    }
    if (data.allowance !== undefined && func3.call(data, "allowance")) {
      let data26 = data.allowance;
      if (typeof data26 == "number" && isFinite(data26)) {
        if (data26 > 1e5 || isNaN(data26)) {
          const err61 = { instancePath: instancePath + "/allowance", schemaPath: "#/$defs/MonthlyPrice/maximum", keyword: "maximum", params: { comparison: "<=", limit: 1e5 }, message: "must be <= 100000" };
          if (vErrors === null) {
            vErrors = [err61];
          } else {
            vErrors.push(err61);
          }
          errors++;
        }
        if (data26 < 0 || isNaN(data26)) {
          const err62 = { instancePath: instancePath + "/allowance", schemaPath: "#/$defs/MonthlyPrice/minimum", keyword: "minimum", params: { comparison: ">=", limit: 0 }, message: "must be >= 0" };
          if (vErrors === null) {
            vErrors = [err62];
          } else {
            vErrors.push(err62);
          }
          errors++;
        }
      } else {
        const err63 = { instancePath: instancePath + "/allowance", schemaPath: "#/$defs/MonthlyPrice/type", keyword: "type", params: { type: "number" }, message: "must be number" };
        if (vErrors === null) {
          vErrors = [err63];
        } else {
          vErrors.push(err63);
        }
        errors++;
      }
    }
  } else {
    const err64 = { instancePath, schemaPath: "#/type", keyword: "type", params: { type: "object" }, message: "must be object" };
    if (vErrors === null) {
      vErrors = [err64];
    } else {
      vErrors.push(err64);
    }
    errors++;
  }
  validate1088.errors = vErrors;
  return errors === 0;
}
function validate1087(data, { instancePath = "", parentData, parentDataProperty, rootData = data, dynamicAnchors = {} } = {}) {
  let vErrors = null;
  let errors = 0;
  if (!validate1088(data, { instancePath, parentData, parentDataProperty, rootData, dynamicAnchors })) {
    vErrors = vErrors === null ? validate1088.errors : append(vErrors, validate1088.errors);
    errors = vErrors.length;
  }
  validate1087.errors = vErrors;
  return errors === 0;
}
var pattern2 = new RegExp("^(?:[ -$&-~]|%(?:[2-6][0-9A-Fa-f]|7[0-9A-Ea-e]|[Cc]2%[ABab][0-9A-Fa-f]|(?:[Cc][3-9A-Fa-f]|[Dd][0-9A-Fa-f])%[89ABab][0-9A-Fa-f]|[Ee](?:0%[ABab][0-9A-Fa-f]|[Dd]%[89][0-9A-Fa-f]|[1-9A-CEFa-cef]%[89ABab][0-9A-Fa-f])%[89ABab][0-9A-Fa-f]|[Ff](?:0%[9ABab][0-9A-Fa-f]|[1-3]%[89ABab][0-9A-Fa-f]|4%8[0-9A-Fa-f])(?:%[89ABab][0-9A-Fa-f]){2})){0,500}$", "u");
var pattern83 = new RegExp("^(?:/(?:[^~/]|~[01])*)*$", "u");
var pattern273 = new RegExp("^[A-Za-z][A-Za-z0-9_-]*:[^\\uD800-\\uDFFF]+$", "u");
var checkListPositionsQueryAge = validate1048;
function validate1048(data, { instancePath = "", parentData, parentDataProperty, rootData = data, dynamicAnchors = {} } = {}) {
  let vErrors = null;
  let errors = 0;
  if (!(typeof data == "number" && (!(data % 1) && !isNaN(data)) && isFinite(data))) {
    const err0 = { instancePath, schemaPath: "#/type", keyword: "type", params: { type: "integer" }, message: "must be integer" };
    if (vErrors === null) {
      vErrors = [err0];
    } else {
      vErrors.push(err0);
    }
    errors++;
  }
  if (typeof data == "number" && isFinite(data)) {
    if (data > 120 || isNaN(data)) {
      const err1 = { instancePath, schemaPath: "#/maximum", keyword: "maximum", params: { comparison: "<=", limit: 120 }, message: "must be <= 120" };
      if (vErrors === null) {
        vErrors = [err1];
      } else {
        vErrors.push(err1);
      }
      errors++;
    }
    if (data < 0 || isNaN(data)) {
      const err2 = { instancePath, schemaPath: "#/minimum", keyword: "minimum", params: { comparison: ">=", limit: 0 }, message: "must be >= 0" };
      if (vErrors === null) {
        vErrors = [err2];
      } else {
        vErrors.push(err2);
      }
      errors++;
    }
  }
  validate1048.errors = vErrors;
  return errors === 0;
}
var checkListPositionsQueryExchange = validate1049;
var schema1101 = { type: "string", enum: ["on", "any"] };
function validate1049(data, { instancePath = "", parentData, parentDataProperty, rootData = data, dynamicAnchors = {} } = {}) {
  let vErrors = null;
  let errors = 0;
  if (typeof data !== "string") {
    const err0 = { instancePath, schemaPath: "#/type", keyword: "type", params: { type: "string" }, message: "must be string" };
    if (vErrors === null) {
      vErrors = [err0];
    } else {
      vErrors.push(err0);
    }
    errors++;
  }
  if (!(data === "on" || data === "any")) {
    const err1 = { instancePath, schemaPath: "#/enum", keyword: "enum", params: { allowedValues: schema1101.enum }, message: "must be equal to one of the allowed values" };
    if (vErrors === null) {
      vErrors = [err1];
    } else {
      vErrors.push(err1);
    }
    errors++;
  }
  validate1049.errors = vErrors;
  return errors === 0;
}
var checkListPositionsQueryMarket = validate1050;
var schema1102 = { type: "string", enum: ["individual", "small-group"] };
function validate1050(data, { instancePath = "", parentData, parentDataProperty, rootData = data, dynamicAnchors = {} } = {}) {
  let vErrors = null;
  let errors = 0;
  if (typeof data !== "string") {
    const err0 = { instancePath, schemaPath: "#/type", keyword: "type", params: { type: "string" }, message: "must be string" };
    if (vErrors === null) {
      vErrors = [err0];
    } else {
      vErrors.push(err0);
    }
    errors++;
  }
  if (!(data === "individual" || data === "small-group")) {
    const err1 = { instancePath, schemaPath: "#/enum", keyword: "enum", params: { allowedValues: schema1102.enum }, message: "must be equal to one of the allowed values" };
    if (vErrors === null) {
      vErrors = [err1];
    } else {
      vErrors.push(err1);
    }
    errors++;
  }
  validate1050.errors = vErrors;
  return errors === 0;
}
var checkListPositionsQueryQuarter = validate1051;
function validate1051(data, { instancePath = "", parentData, parentDataProperty, rootData = data, dynamicAnchors = {} } = {}) {
  let vErrors = null;
  let errors = 0;
  if (!(typeof data == "number" && (!(data % 1) && !isNaN(data)) && isFinite(data))) {
    const err0 = { instancePath, schemaPath: "#/type", keyword: "type", params: { type: "integer" }, message: "must be integer" };
    if (vErrors === null) {
      vErrors = [err0];
    } else {
      vErrors.push(err0);
    }
    errors++;
  }
  if (typeof data == "number" && isFinite(data)) {
    if (data > 4 || isNaN(data)) {
      const err1 = { instancePath, schemaPath: "#/maximum", keyword: "maximum", params: { comparison: "<=", limit: 4 }, message: "must be <= 4" };
      if (vErrors === null) {
        vErrors = [err1];
      } else {
        vErrors.push(err1);
      }
      errors++;
    }
    if (data < 1 || isNaN(data)) {
      const err2 = { instancePath, schemaPath: "#/minimum", keyword: "minimum", params: { comparison: ">=", limit: 1 }, message: "must be >= 1" };
      if (vErrors === null) {
        vErrors = [err2];
      } else {
        vErrors.push(err2);
      }
      errors++;
    }
  }
  validate1051.errors = vErrors;
  return errors === 0;
}
var checkOrg = validate1112;
function validate1112(data, { instancePath = "", parentData, parentDataProperty, rootData = data, dynamicAnchors = {} } = {}) {
  let vErrors = null;
  let errors = 0;
  if (typeof data === "string") {
    if (data.length > 255 && func0(data) > 255) {
      const err0 = { instancePath, schemaPath: "components#/$defs/Org/maxLength", keyword: "maxLength", params: { limit: 255 }, message: "must NOT have more than 255 characters" };
      if (vErrors === null) {
        vErrors = [err0];
      } else {
        vErrors.push(err0);
      }
      errors++;
    }
    if (data.length < 2 && func0(data) < 1) {
      const err1 = { instancePath, schemaPath: "components#/$defs/Org/minLength", keyword: "minLength", params: { limit: 1 }, message: "must NOT have fewer than 1 characters" };
      if (vErrors === null) {
        vErrors = [err1];
      } else {
        vErrors.push(err1);
      }
      errors++;
    }
    if (!pattern5.test(data)) {
      const err2 = { instancePath, schemaPath: "components#/$defs/Org/pattern", keyword: "pattern", params: { pattern: "^[^\\u0000-\\u001F\\u007F\\uD800-\\uDFFF]+$" }, message: 'must match pattern "' + "^[^\\u0000-\\u001F\\u007F\\uD800-\\uDFFF]+$" + '"' };
      if (vErrors === null) {
        vErrors = [err2];
      } else {
        vErrors.push(err2);
      }
      errors++;
    }
  } else {
    const err3 = { instancePath, schemaPath: "components#/$defs/Org/type", keyword: "type", params: { type: "string" }, message: "must be string" };
    if (vErrors === null) {
      vErrors = [err3];
    } else {
      vErrors.push(err3);
    }
    errors++;
  }
  validate1112.errors = vErrors;
  return errors === 0;
}
var pattern155 = new RegExp("^[0-9]{1,16}$", "u");
var checkPosition = validate1140;
function validate1140(data, { instancePath = "", parentData, parentDataProperty, rootData = data, dynamicAnchors = {} } = {}) {
  let vErrors = null;
  let errors = 0;
  if (typeof data === "string") {
    if (!pattern1.test(data)) {
      const err0 = { instancePath, schemaPath: "components#/$defs/Position/pattern", keyword: "pattern", params: { pattern: "^[A-Za-z0-9._~-]{1,2048}$" }, message: 'must match pattern "' + "^[A-Za-z0-9._~-]{1,2048}$" + '"' };
      if (vErrors === null) {
        vErrors = [err0];
      } else {
        vErrors.push(err0);
      }
      errors++;
    }
  } else {
    const err1 = { instancePath, schemaPath: "components#/$defs/Position/type", keyword: "type", params: { type: "string" }, message: "must be string" };
    if (vErrors === null) {
      vErrors = [err1];
    } else {
      vErrors.push(err1);
    }
    errors++;
  }
  validate1140.errors = vErrors;
  return errors === 0;
}
var formats0 = require_formats().fullFormats.uri;
var schema289 = { type: "string", enum: ["none", "medicaid", "medicaid-or-chip", "medicare", "state-program"] };
function validate146(data, { instancePath = "", parentData, parentDataProperty, rootData = data, dynamicAnchors = {} } = {}) {
  let vErrors = null;
  let errors = 0;
  if (data && typeof data == "object" && !Array.isArray(data)) {
    if (data.service === undefined || !func3.call(data, "service")) {
      const err0 = { instancePath, schemaPath: "#/required", keyword: "required", params: { missingProperty: "service" }, message: "must have required property '" + "service" + "'" };
      if (vErrors === null) {
        vErrors = [err0];
      } else {
        vErrors.push(err0);
      }
      errors++;
    }
    for (const key0 of Object.keys(data)) {
      if (!(key0 === "service" || key0 === "count" || key0 === "days" || key0 === "price")) {
        const err1 = { instancePath, schemaPath: "#/additionalProperties", keyword: "additionalProperties", params: { additionalProperty: key0, allowed: ["service", "count", "days", "price"] }, message: "must NOT have additional properties" };
        if (vErrors === null) {
          vErrors = [err1];
        } else {
          vErrors.push(err1);
        }
        errors++;
      }
    }
    if (data.service !== undefined && func3.call(data, "service")) {
      let data0 = data.service;
      if (typeof data0 === "string") {
        if (data0.length > 64 && func0(data0) > 64) {
          const err2 = { instancePath: instancePath + "/service", schemaPath: "#/$defs/ServiceCode/maxLength", keyword: "maxLength", params: { limit: 64 }, message: "must NOT have more than 64 characters" };
          if (vErrors === null) {
            vErrors = [err2];
          } else {
            vErrors.push(err2);
          }
          errors++;
        }
        if (!pattern37.test(data0)) {
          const err3 = { instancePath: instancePath + "/service", schemaPath: "#/$defs/ServiceCode/pattern", keyword: "pattern", params: { pattern: "^[a-z0-9][a-z0-9-]*$" }, message: 'must match pattern "' + "^[a-z0-9][a-z0-9-]*$" + '"' };
          if (vErrors === null) {
            vErrors = [err3];
          } else {
            vErrors.push(err3);
          }
          errors++;
        }
      } else {
        const err4 = { instancePath: instancePath + "/service", schemaPath: "#/$defs/ServiceCode/type", keyword: "type", params: { type: "string" }, message: "must be string" };
        if (vErrors === null) {
          vErrors = [err4];
        } else {
          vErrors.push(err4);
        }
        errors++;
      }
    }
    if (data.count !== undefined && func3.call(data, "count")) {
      let data1 = data.count;
      if (!(typeof data1 == "number" && (!(data1 % 1) && !isNaN(data1)) && isFinite(data1))) {
        const err5 = { instancePath: instancePath + "/count", schemaPath: "#/properties/count/type", keyword: "type", params: { type: "integer" }, message: "must be integer" };
        if (vErrors === null) {
          vErrors = [err5];
        } else {
          vErrors.push(err5);
        }
        errors++;
      }
      if (typeof data1 == "number" && isFinite(data1)) {
        if (data1 > 1000 || isNaN(data1)) {
          const err6 = { instancePath: instancePath + "/count", schemaPath: "#/properties/count/maximum", keyword: "maximum", params: { comparison: "<=", limit: 1000 }, message: "must be <= 1000" };
          if (vErrors === null) {
            vErrors = [err6];
          } else {
            vErrors.push(err6);
          }
          errors++;
        }
        if (data1 < 0 || isNaN(data1)) {
          const err7 = { instancePath: instancePath + "/count", schemaPath: "#/properties/count/minimum", keyword: "minimum", params: { comparison: ">=", limit: 0 }, message: "must be >= 0" };
          if (vErrors === null) {
            vErrors = [err7];
          } else {
            vErrors.push(err7);
          }
          errors++;
        }
      }
    }
    if (data.days !== undefined && func3.call(data, "days")) {
      let data2 = data.days;
      if (!(typeof data2 == "number" && (!(data2 % 1) && !isNaN(data2)) && isFinite(data2))) {
        const err8 = { instancePath: instancePath + "/days", schemaPath: "#/properties/days/type", keyword: "type", params: { type: "integer" }, message: "must be integer" };
        if (vErrors === null) {
          vErrors = [err8];
        } else {
          vErrors.push(err8);
        }
        errors++;
      }
      if (typeof data2 == "number" && isFinite(data2)) {
        if (data2 > 366 || isNaN(data2)) {
          const err9 = { instancePath: instancePath + "/days", schemaPath: "#/properties/days/maximum", keyword: "maximum", params: { comparison: "<=", limit: 366 }, message: "must be <= 366" };
          if (vErrors === null) {
            vErrors = [err9];
          } else {
            vErrors.push(err9);
          }
          errors++;
        }
        if (data2 < 1 || isNaN(data2)) {
          const err10 = { instancePath: instancePath + "/days", schemaPath: "#/properties/days/minimum", keyword: "minimum", params: { comparison: ">=", limit: 1 }, message: "must be >= 1" };
          if (vErrors === null) {
            vErrors = [err10];
          } else {
            vErrors.push(err10);
          }
          errors++;
        }
      }
    }
    if (data.price !== undefined && func3.call(data, "price")) {
      let data3 = data.price;
      if (typeof data3 == "number" && isFinite(data3)) {
        if (data3 > 1e7 || isNaN(data3)) {
          const err11 = { instancePath: instancePath + "/price", schemaPath: "#/properties/price/maximum", keyword: "maximum", params: { comparison: "<=", limit: 1e7 }, message: "must be <= 10000000" };
          if (vErrors === null) {
            vErrors = [err11];
          } else {
            vErrors.push(err11);
          }
          errors++;
        }
        if (data3 < 0 || isNaN(data3)) {
          const err12 = { instancePath: instancePath + "/price", schemaPath: "#/properties/price/minimum", keyword: "minimum", params: { comparison: ">=", limit: 0 }, message: "must be >= 0" };
          if (vErrors === null) {
            vErrors = [err12];
          } else {
            vErrors.push(err12);
          }
          errors++;
        }
      } else {
        const err13 = { instancePath: instancePath + "/price", schemaPath: "#/properties/price/type", keyword: "type", params: { type: "number" }, message: "must be number" };
        if (vErrors === null) {
          vErrors = [err13];
        } else {
          vErrors.push(err13);
        }
        errors++;
      }
    }
  } else {
    const err14 = { instancePath, schemaPath: "#/type", keyword: "type", params: { type: "object" }, message: "must be object" };
    if (vErrors === null) {
      vErrors = [err14];
    } else {
      vErrors.push(err14);
    }
    errors++;
  }
  validate146.errors = vErrors;
  return errors === 0;
}
var checkQuoteRequest = validate1152;
var schema284 = { type: "object", additionalProperties: false, required: ["people"], properties: { planYear: { type: "integer", minimum: 1900, maximum: 2999 }, effectiveDate: { $ref: "#/$defs/Day" }, county: { $ref: "#/$defs/County" }, zipCode: { type: "string", minLength: 5, maxLength: 5, pattern: "^[0-9]{5}$" }, org: { $ref: "#/$defs/Org" }, income: { type: "number", minimum: 0, maximum: 1e8 }, householdSize: { type: "integer", minimum: 1, maximum: 50 }, people: { type: "array", minItems: 1, maxItems: 20, if: { minItems: 21 }, else: { items: { $ref: "#/$defs/QuotePerson" } } }, benchmark: { $ref: "#/$defs/MonthlyPrice" }, credit: { $ref: "#/$defs/MonthlyPrice" }, currentPlan: { $ref: "#/$defs/ObjectId" }, previousIncome: { type: "number", minimum: 0, maximum: 1e8 }, hasCatastrophicExemption: { type: "boolean" }, coverage: { type: "string", enum: ["medical", "dental"] }, market: { type: "string", enum: ["individual", "small-group"] }, exchange: { type: "string", enum: ["on", "off", "any"] }, filter: { $ref: "#/$defs/QuoteFilter" }, services: { type: "array", maxItems: 20, if: { minItems: 21 }, else: { items: { $ref: "#/$defs/ServiceCode" } } }, sort: { type: "string", enum: ["netPremium", "premium", "yearlyCost", "worstCase", "deductible", "outOfPocketLimit"] }, offset: { type: "integer", minimum: 0, maximum: 1e5 }, limit: { type: "integer", minimum: 0, maximum: 200 }, include: { type: "array", maxItems: 3, if: { minItems: 4 }, else: { items: { type: "string", enum: ["facets", "careYears", "previousPlans"] } } } } };
var schema288 = { type: "object", additionalProperties: false, required: ["age"], properties: { age: { type: "integer", minimum: 0, maximum: 120 }, needsCoverage: { type: "boolean" }, isCreditEligible: { type: "boolean" }, isPregnant: { type: "boolean" }, usesTobacco: { type: "boolean" }, isTribalMember: { type: "boolean" }, relationship: { type: "string", enum: ["self", "spouse", "dependent"] }, program: { $ref: "#/$defs/Program" }, careYear: { $ref: "#/$defs/CareYearName" }, care: { type: "array", maxItems: 100, if: { minItems: 101 }, else: { items: { $ref: "#/$defs/Care" } } } } };
var schema290 = { type: "string", enum: ["low", "medium", "high", "diabetes", "birth"] };
function validate145(data, { instancePath = "", parentData, parentDataProperty, rootData = data, dynamicAnchors = {} } = {}) {
  let vErrors = null;
  let errors = 0;
  if (data && typeof data == "object" && !Array.isArray(data)) {
    if (data.age === undefined || !func3.call(data, "age")) {
      const err0 = { instancePath, schemaPath: "#/required", keyword: "required", params: { missingProperty: "age" }, message: "must have required property '" + "age" + "'" };
      if (vErrors === null) {
        vErrors = [err0];
      } else {
        vErrors.push(err0);
      }
      errors++;
    }
    for (const key0 of Object.keys(data)) {
      if (!func3.call(schema288.properties, key0)) {
        const err1 = { instancePath, schemaPath: "#/additionalProperties", keyword: "additionalProperties", params: { additionalProperty: key0, allowed: ["age", "needsCoverage", "isCreditEligible", "isPregnant", "usesTobacco", "isTribalMember", "relationship", "program", "careYear", "care"] }, message: "must NOT have additional properties" };
        if (vErrors === null) {
          vErrors = [err1];
        } else {
          vErrors.push(err1);
        }
        errors++;
      }
    }
    if (data.age !== undefined && func3.call(data, "age")) {
      let data0 = data.age;
      if (!(typeof data0 == "number" && (!(data0 % 1) && !isNaN(data0)) && isFinite(data0))) {
        const err2 = { instancePath: instancePath + "/age", schemaPath: "#/properties/age/type", keyword: "type", params: { type: "integer" }, message: "must be integer" };
        if (vErrors === null) {
          vErrors = [err2];
        } else {
          vErrors.push(err2);
        }
        errors++;
      }
      if (typeof data0 == "number" && isFinite(data0)) {
        if (data0 > 120 || isNaN(data0)) {
          const err3 = { instancePath: instancePath + "/age", schemaPath: "#/properties/age/maximum", keyword: "maximum", params: { comparison: "<=", limit: 120 }, message: "must be <= 120" };
          if (vErrors === null) {
            vErrors = [err3];
          } else {
            vErrors.push(err3);
          }
          errors++;
        }
        if (data0 < 0 || isNaN(data0)) {
          const err4 = { instancePath: instancePath + "/age", schemaPath: "#/properties/age/minimum", keyword: "minimum", params: { comparison: ">=", limit: 0 }, message: "must be >= 0" };
          if (vErrors === null) {
            vErrors = [err4];
          } else {
            vErrors.push(err4);
          }
          errors++;
        }
      }
    }
    if (data.needsCoverage !== undefined && func3.call(data, "needsCoverage")) {
      if (typeof data.needsCoverage !== "boolean") {
        const err5 = { instancePath: instancePath + "/needsCoverage", schemaPath: "#/properties/needsCoverage/type", keyword: "type", params: { type: "boolean" }, message: "must be boolean" };
        if (vErrors === null) {
          vErrors = [err5];
        } else {
          vErrors.push(err5);
        }
        errors++;
      }
    }
    if (data.isCreditEligible !== undefined && func3.call(data, "isCreditEligible")) {
      if (typeof data.isCreditEligible !== "boolean") {
        const err6 = { instancePath: instancePath + "/isCreditEligible", schemaPath: "#/properties/isCreditEligible/type", keyword: "type", params: { type: "boolean" }, message: "must be boolean" };
        if (vErrors === null) {
          vErrors = [err6];
        } else {
          vErrors.push(err6);
        }
        errors++;
      }
    }
    if (data.isPregnant !== undefined && func3.call(data, "isPregnant")) {
      if (typeof data.isPregnant !== "boolean") {
        const err7 = { instancePath: instancePath + "/isPregnant", schemaPath: "#/properties/isPregnant/type", keyword: "type", params: { type: "boolean" }, message: "must be boolean" };
        if (vErrors === null) {
          vErrors = [err7];
        } else {
          vErrors.push(err7);
        }
        errors++;
      }
    }
    if (data.usesTobacco !== undefined && func3.call(data, "usesTobacco")) {
      if (typeof data.usesTobacco !== "boolean") {
        const err8 = { instancePath: instancePath + "/usesTobacco", schemaPath: "#/properties/usesTobacco/type", keyword: "type", params: { type: "boolean" }, message: "must be boolean" };
        if (vErrors === null) {
          vErrors = [err8];
        } else {
          vErrors.push(err8);
        }
        errors++;
      }
    }
    if (data.isTribalMember !== undefined && func3.call(data, "isTribalMember")) {
      if (typeof data.isTribalMember !== "boolean") {
        const err9 = { instancePath: instancePath + "/isTribalMember", schemaPath: "#/properties/isTribalMember/type", keyword: "type", params: { type: "boolean" }, message: "must be boolean" };
        if (vErrors === null) {
          vErrors = [err9];
        } else {
          vErrors.push(err9);
        }
        errors++;
      }
    }
    if (data.relationship !== undefined && func3.call(data, "relationship")) {
      let data6 = data.relationship;
      if (typeof data6 !== "string") {
        const err10 = { instancePath: instancePath + "/relationship", schemaPath: "#/properties/relationship/type", keyword: "type", params: { type: "string" }, message: "must be string" };
        if (vErrors === null) {
          vErrors = [err10];
        } else {
          vErrors.push(err10);
        }
        errors++;
      }
      if (!(data6 === "self" || data6 === "spouse" || data6 === "dependent")) {
        const err11 = { instancePath: instancePath + "/relationship", schemaPath: "#/properties/relationship/enum", keyword: "enum", params: { allowedValues: schema288.properties.relationship.enum }, message: "must be equal to one of the allowed values" };
        if (vErrors === null) {
          vErrors = [err11];
        } else {
          vErrors.push(err11);
        }
        errors++;
      }
    }
    if (data.program !== undefined && func3.call(data, "program")) {
      let data7 = data.program;
      if (typeof data7 !== "string") {
        const err12 = { instancePath: instancePath + "/program", schemaPath: "#/$defs/Program/type", keyword: "type", params: { type: "string" }, message: "must be string" };
        if (vErrors === null) {
          vErrors = [err12];
        } else {
          vErrors.push(err12);
        }
        errors++;
      }
      if (!(data7 === "none" || data7 === "medicaid" || data7 === "medicaid-or-chip" || data7 === "medicare" || data7 === "state-program")) {
        const err13 = { instancePath: instancePath + "/program", schemaPath: "#/$defs/Program/enum", keyword: "enum", params: { allowedValues: schema289.enum }, message: "must be equal to one of the allowed values" };
        if (vErrors === null) {
          vErrors = [err13];
        } else {
          vErrors.push(err13);
        }
        errors++;
      }
    }
    if (data.careYear !== undefined && func3.call(data, "careYear")) {
      let data8 = data.careYear;
      if (typeof data8 !== "string") {
        const err14 = { instancePath: instancePath + "/careYear", schemaPath: "#/$defs/CareYearName/type", keyword: "type", params: { type: "string" }, message: "must be string" };
        if (vErrors === null) {
          vErrors = [err14];
        } else {
          vErrors.push(err14);
        }
        errors++;
      }
      if (!(data8 === "low" || data8 === "medium" || data8 === "high" || data8 === "diabetes" || data8 === "birth")) {
        const err15 = { instancePath: instancePath + "/careYear", schemaPath: "#/$defs/CareYearName/enum", keyword: "enum", params: { allowedValues: schema290.enum }, message: "must be equal to one of the allowed values" };
        if (vErrors === null) {
          vErrors = [err15];
        } else {
          vErrors.push(err15);
        }
        errors++;
      }
    }
    if (data.care !== undefined && func3.call(data, "care")) {
      let data9 = data.care;
      const _errs24 = errors;
      let valid3 = true;
      const _errs25 = errors;
      if (Array.isArray(data9)) {
        if (data9.length < 101) {
          const err16 = {};
          if (vErrors === null) {
            vErrors = [err16];
          } else {
            vErrors.push(err16);
          }
          errors++;
        }
      }
      var _valid0 = _errs25 === errors;
      errors = _errs24;
      if (vErrors !== null) {
        if (_errs24) {
          vErrors.length = _errs24;
        } else {
          vErrors = null;
        }
      }
      if (!_valid0) {
        const _errs26 = errors;
        if (Array.isArray(data9)) {
          const len0 = data9.length;
          for (let i0 = 0;i0 < len0; i0++) {
            if (!validate146(data9[i0], { instancePath: instancePath + "/care/" + i0, parentData: data9, parentDataProperty: i0, rootData, dynamicAnchors })) {
              vErrors = vErrors === null ? validate146.errors : append(vErrors, validate146.errors);
              errors = vErrors.length;
            }
          }
        }
        var _valid0 = _errs26 === errors;
        valid3 = _valid0;
      }
      if (!valid3) {
        const err17 = { instancePath: instancePath + "/care", schemaPath: "#/properties/care/if", keyword: "if", params: { failingKeyword: "else" }, message: 'must match "else" schema' };
        if (vErrors === null) {
          vErrors = [err17];
        } else {
          vErrors.push(err17);
        }
        errors++;
      }
      if (Array.isArray(data9)) {
        if (data9.length > 100) {
          const err18 = { instancePath: instancePath + "/care", schemaPath: "#/properties/care/maxItems", keyword: "maxItems", params: { limit: 100 }, message: "must NOT have more than 100 items" };
          if (vErrors === null) {
            vErrors = [err18];
          } else {
            vErrors.push(err18);
          }
          errors++;
        }
      } else {
        const err19 = { instancePath: instancePath + "/care", schemaPath: "#/properties/care/type", keyword: "type", params: { type: "array" }, message: "must be array" };
        if (vErrors === null) {
          vErrors = [err19];
        } else {
          vErrors.push(err19);
        }
        errors++;
      }
    }
  } else {
    const err20 = { instancePath, schemaPath: "#/type", keyword: "type", params: { type: "object" }, message: "must be object" };
    if (vErrors === null) {
      vErrors = [err20];
    } else {
      vErrors.push(err20);
    }
    errors++;
  }
  validate145.errors = vErrors;
  return errors === 0;
}
function validate1153(data, { instancePath = "", parentData, parentDataProperty, rootData = data, dynamicAnchors = {} } = {}) {
  let vErrors = null;
  let errors = 0;
  if (data && typeof data == "object" && !Array.isArray(data)) {
    if (data.people === undefined || !func3.call(data, "people")) {
      const err0 = { instancePath, schemaPath: "#/required", keyword: "required", params: { missingProperty: "people" }, message: "must have required property '" + "people" + "'" };
      if (vErrors === null) {
        vErrors = [err0];
      } else {
        vErrors.push(err0);
      }
      errors++;
    }
    for (const key0 of Object.keys(data)) {
      if (!func3.call(schema284.properties, key0)) {
        const err1 = { instancePath, schemaPath: "#/additionalProperties", keyword: "additionalProperties", params: { additionalProperty: key0, allowed: ["planYear", "effectiveDate", "county", "zipCode", "org", "income", "householdSize", "people", "benchmark", "credit", "currentPlan", "previousIncome", "hasCatastrophicExemption", "coverage", "market", "exchange", "filter", "services", "sort", "offset", "limit", "include"] }, message: "must NOT have additional properties" };
        if (vErrors === null) {
          vErrors = [err1];
        } else {
          vErrors.push(err1);
        }
        errors++;
      }
    }
    if (data.planYear !== undefined && func3.call(data, "planYear")) {
      let data0 = data.planYear;
      if (!(typeof data0 == "number" && (!(data0 % 1) && !isNaN(data0)) && isFinite(data0))) {
        const err2 = { instancePath: instancePath + "/planYear", schemaPath: "#/properties/planYear/type", keyword: "type", params: { type: "integer" }, message: "must be integer" };
        if (vErrors === null) {
          vErrors = [err2];
        } else {
          vErrors.push(err2);
        }
        errors++;
      }
      if (typeof data0 == "number" && isFinite(data0)) {
        if (data0 > 2999 || isNaN(data0)) {
          const err3 = { instancePath: instancePath + "/planYear", schemaPath: "#/properties/planYear/maximum", keyword: "maximum", params: { comparison: "<=", limit: 2999 }, message: "must be <= 2999" };
          if (vErrors === null) {
            vErrors = [err3];
          } else {
            vErrors.push(err3);
          }
          errors++;
        }
        if (data0 < 1900 || isNaN(data0)) {
          const err4 = { instancePath: instancePath + "/planYear", schemaPath: "#/properties/planYear/minimum", keyword: "minimum", params: { comparison: ">=", limit: 1900 }, message: "must be >= 1900" };
          if (vErrors === null) {
            vErrors = [err4];
          } else {
            vErrors.push(err4);
          }
          errors++;
        }
      }
    }
    if (data.effectiveDate !== undefined && func3.call(data, "effectiveDate")) {
      let data1 = data.effectiveDate;
      if (typeof data1 === "string") {
        if (!pattern17.test(data1)) {
          const err5 = { instancePath: instancePath + "/effectiveDate", schemaPath: "#/$defs/Day/pattern", keyword: "pattern", params: { pattern: "^(?!0000)(?:[0-9]{4}-(?:(?:0[13578]|1[02])-(?:0[1-9]|[12][0-9]|3[01])|(?:0[469]|11)-(?:0[1-9]|[12][0-9]|30)|02-(?:0[1-9]|1[0-9]|2[0-8]))|(?:[0-9]{2}(?:0[48]|[2468][048]|[13579][26])|(?:[02468][048]|[13579][26])00)-02-29)$" }, message: 'must match pattern "' + "^(?!0000)(?:[0-9]{4}-(?:(?:0[13578]|1[02])-(?:0[1-9]|[12][0-9]|3[01])|(?:0[469]|11)-(?:0[1-9]|[12][0-9]|30)|02-(?:0[1-9]|1[0-9]|2[0-8]))|(?:[0-9]{2}(?:0[48]|[2468][048]|[13579][26])|(?:[02468][048]|[13579][26])00)-02-29)$" + '"' };
          if (vErrors === null) {
            vErrors = [err5];
          } else {
            vErrors.push(err5);
          }
          errors++;
        }
      } else {
        const err6 = { instancePath: instancePath + "/effectiveDate", schemaPath: "#/$defs/Day/type", keyword: "type", params: { type: "string" }, message: "must be string" };
        if (vErrors === null) {
          vErrors = [err6];
        } else {
          vErrors.push(err6);
        }
        errors++;
      }
    }
    if (data.county !== undefined && func3.call(data, "county")) {
      let data2 = data.county;
      if (typeof data2 === "string") {
        if (data2.length > 5 && func0(data2) > 5) {
          const err7 = { instancePath: instancePath + "/county", schemaPath: "#/$defs/County/maxLength", keyword: "maxLength", params: { limit: 5 }, message: "must NOT have more than 5 characters" };
          if (vErrors === null) {
            vErrors = [err7];
          } else {
            vErrors.push(err7);
          }
          errors++;
        }
        if (data2.length < 10 && func0(data2) < 5) {
          const err8 = { instancePath: instancePath + "/county", schemaPath: "#/$defs/County/minLength", keyword: "minLength", params: { limit: 5 }, message: "must NOT have fewer than 5 characters" };
          if (vErrors === null) {
            vErrors = [err8];
          } else {
            vErrors.push(err8);
          }
          errors++;
        }
        if (!pattern29.test(data2)) {
          const err9 = { instancePath: instancePath + "/county", schemaPath: "#/$defs/County/pattern", keyword: "pattern", params: { pattern: "^[0-9]{5}$" }, message: 'must match pattern "' + "^[0-9]{5}$" + '"' };
          if (vErrors === null) {
            vErrors = [err9];
          } else {
            vErrors.push(err9);
          }
          errors++;
        }
      } else {
        const err10 = { instancePath: instancePath + "/county", schemaPath: "#/$defs/County/type", keyword: "type", params: { type: "string" }, message: "must be string" };
        if (vErrors === null) {
          vErrors = [err10];
        } else {
          vErrors.push(err10);
        }
        errors++;
      }
    }
    if (data.zipCode !== undefined && func3.call(data, "zipCode")) {
      let data3 = data.zipCode;
      if (typeof data3 === "string") {
        if (data3.length > 5 && func0(data3) > 5) {
          const err11 = { instancePath: instancePath + "/zipCode", schemaPath: "#/properties/zipCode/maxLength", keyword: "maxLength", params: { limit: 5 }, message: "must NOT have more than 5 characters" };
          if (vErrors === null) {
            vErrors = [err11];
          } else {
            vErrors.push(err11);
          }
          errors++;
        }
        if (data3.length < 10 && func0(data3) < 5) {
          const err12 = { instancePath: instancePath + "/zipCode", schemaPath: "#/properties/zipCode/minLength", keyword: "minLength", params: { limit: 5 }, message: "must NOT have fewer than 5 characters" };
          if (vErrors === null) {
            vErrors = [err12];
          } else {
            vErrors.push(err12);
          }
          errors++;
        }
        if (!pattern29.test(data3)) {
          const err13 = { instancePath: instancePath + "/zipCode", schemaPath: "#/properties/zipCode/pattern", keyword: "pattern", params: { pattern: "^[0-9]{5}$" }, message: 'must match pattern "' + "^[0-9]{5}$" + '"' };
          if (vErrors === null) {
            vErrors = [err13];
          } else {
            vErrors.push(err13);
          }
          errors++;
        }
      } else {
        const err14 = { instancePath: instancePath + "/zipCode", schemaPath: "#/properties/zipCode/type", keyword: "type", params: { type: "string" }, message: "must be string" };
        if (vErrors === null) {
          vErrors = [err14];
        } else {
          vErrors.push(err14);
        }
        errors++;
      }
    }
    if (data.org !== undefined && func3.call(data, "org")) {
      let data4 = data.org;
      if (typeof data4 === "string") {
        if (data4.length > 255 && func0(data4) > 255) {
          const err15 = { instancePath: instancePath + "/org", schemaPath: "#/$defs/Org/maxLength", keyword: "maxLength", params: { limit: 255 }, message: "must NOT have more than 255 characters" };
          if (vErrors === null) {
            vErrors = [err15];
          } else {
            vErrors.push(err15);
          }
          errors++;
        }
        if (data4.length < 2 && func0(data4) < 1) {
          const err16 = { instancePath: instancePath + "/org", schemaPath: "#/$defs/Org/minLength", keyword: "minLength", params: { limit: 1 }, message: "must NOT have fewer than 1 characters" };
          if (vErrors === null) {
            vErrors = [err16];
          } else {
            vErrors.push(err16);
          }
          errors++;
        }
        if (!pattern5.test(data4)) {
          const err17 = { instancePath: instancePath + "/org", schemaPath: "#/$defs/Org/pattern", keyword: "pattern", params: { pattern: "^[^\\u0000-\\u001F\\u007F\\uD800-\\uDFFF]+$" }, message: 'must match pattern "' + "^[^\\u0000-\\u001F\\u007F\\uD800-\\uDFFF]+$" + '"' };
          if (vErrors === null) {
            vErrors = [err17];
          } else {
            vErrors.push(err17);
          }
          errors++;
        }
      } else {
        const err18 = { instancePath: instancePath + "/org", schemaPath: "#/$defs/Org/type", keyword: "type", params: { type: "string" }, message: "must be string" };
        if (vErrors === null) {
          vErrors = [err18];
        } else {
          vErrors.push(err18);
        }
        errors++;
      }
    }
    if (data.income !== undefined && func3.call(data, "income")) {
      let data5 = data.income;
      if (typeof data5 == "number" && isFinite(data5)) {
        if (data5 > 1e8 || isNaN(data5)) {
          const err19 = { instancePath: instancePath + "/income", schemaPath: "#/properties/income/maximum", keyword: "maximum", params: { comparison: "<=", limit: 1e8 }, message: "must be <= 100000000" };
          if (vErrors === null) {
            vErrors = [err19];
          } else {
            vErrors.push(err19);
          }
          errors++;
        }
        if (data5 < 0 || isNaN(data5)) {
          const err20 = { instancePath: instancePath + "/income", schemaPath: "#/properties/income/minimum", keyword: "minimum", params: { comparison: ">=", limit: 0 }, message: "must be >= 0" };
          if (vErrors === null) {
            vErrors = [err20];
          } else {
            vErrors.push(err20);
          }
          errors++;
        }
      } else {
        const err21 = { instancePath: instancePath + "/income", schemaPath: "#/properties/income/type", keyword: "type", params: { type: "number" }, message: "must be number" };
        if (vErrors === null) {
          vErrors = [err21];
        } else {
          vErrors.push(err21);
        }
        errors++;
      }
    }
    if (data.householdSize !== undefined && func3.call(data, "householdSize")) {
      let data6 = data.householdSize;
      if (!(typeof data6 == "number" && (!(data6 % 1) && !isNaN(data6)) && isFinite(data6))) {
        const err22 = { instancePath: instancePath + "/householdSize", schemaPath: "#/properties/householdSize/type", keyword: "type", params: { type: "integer" }, message: "must be integer" };
        if (vErrors === null) {
          vErrors = [err22];
        } else {
          vErrors.push(err22);
        }
        errors++;
      }
      if (typeof data6 == "number" && isFinite(data6)) {
        if (data6 > 50 || isNaN(data6)) {
          const err23 = { instancePath: instancePath + "/householdSize", schemaPath: "#/properties/householdSize/maximum", keyword: "maximum", params: { comparison: "<=", limit: 50 }, message: "must be <= 50" };
          if (vErrors === null) {
            vErrors = [err23];
          } else {
            vErrors.push(err23);
          }
          errors++;
        }
        if (data6 < 1 || isNaN(data6)) {
          const err24 = { instancePath: instancePath + "/householdSize", schemaPath: "#/properties/householdSize/minimum", keyword: "minimum", params: { comparison: ">=", limit: 1 }, message: "must be >= 1" };
          if (vErrors === null) {
            vErrors = [err24];
          } else {
            vErrors.push(err24);
          }
          errors++;
        }
      }
    }
    if (data.people !== undefined && func3.call(data, "people")) {
      let data7 = data.people;
      const _errs21 = errors;
      let valid4 = true;
      const _errs22 = errors;
      if (Array.isArray(data7)) {
        if (data7.length < 21) {
          const err25 = {};
          if (vErrors === null) {
            vErrors = [err25];
          } else {
            vErrors.push(err25);
          }
          errors++;
        }
      }
      var _valid0 = _errs22 === errors;
      errors = _errs21;
      if (vErrors !== null) {
        if (_errs21) {
          vErrors.length = _errs21;
        } else {
          vErrors = null;
        }
      }
      if (!_valid0) {
        const _errs23 = errors;
        if (Array.isArray(data7)) {
          const len0 = data7.length;
          for (let i0 = 0;i0 < len0; i0++) {
            if (!validate145(data7[i0], { instancePath: instancePath + "/people/" + i0, parentData: data7, parentDataProperty: i0, rootData, dynamicAnchors })) {
              vErrors = vErrors === null ? validate145.errors : append(vErrors, validate145.errors);
              errors = vErrors.length;
            }
          }
        }
        var _valid0 = _errs23 === errors;
        valid4 = _valid0;
      }
      if (!valid4) {
        const err26 = { instancePath: instancePath + "/people", schemaPath: "#/properties/people/if", keyword: "if", params: { failingKeyword: "else" }, message: 'must match "else" schema' };
        if (vErrors === null) {
          vErrors = [err26];
        } else {
          vErrors.push(err26);
        }
        errors++;
      }
      if (Array.isArray(data7)) {
        if (data7.length > 20) {
          const err27 = { instancePath: instancePath + "/people", schemaPath: "#/properties/people/maxItems", keyword: "maxItems", params: { limit: 20 }, message: "must NOT have more than 20 items" };
          if (vErrors === null) {
            vErrors = [err27];
          } else {
            vErrors.push(err27);
          }
          errors++;
        }
        if (data7.length < 1) {
          const err28 = { instancePath: instancePath + "/people", schemaPath: "#/properties/people/minItems", keyword: "minItems", params: { limit: 1 }, message: "must NOT have fewer than 1 items" };
          if (vErrors === null) {
            vErrors = [err28];
          } else {
            vErrors.push(err28);
          }
          errors++;
        }
      } else {
        const err29 = { instancePath: instancePath + "/people", schemaPath: "#/properties/people/type", keyword: "type", params: { type: "array" }, message: "must be array" };
        if (vErrors === null) {
          vErrors = [err29];
        } else {
          vErrors.push(err29);
        }
        errors++;
      }
    }
    if (data.benchmark !== undefined && func3.call(data, "benchmark")) {
      let data9 = data.benchmark;
      if (typeof data9 == "number" && isFinite(data9)) {
        if (data9 > 1e5 || isNaN(data9)) {
          const err30 = { instancePath: instancePath + "/benchmark", schemaPath: "#/$defs/MonthlyPrice/maximum", keyword: "maximum", params: { comparison: "<=", limit: 1e5 }, message: "must be <= 100000" };
          if (vErrors === null) {
            vErrors = [err30];
          } else {
            vErrors.push(err30);
          }
          errors++;
        }
        if (data9 < 0 || isNaN(data9)) {
          const err31 = { instancePath: instancePath + "/benchmark", schemaPath: "#/$defs/MonthlyPrice/minimum", keyword: "minimum", params: { comparison: ">=", limit: 0 }, message: "must be >= 0" };
          if (vErrors === null) {
            vErrors = [err31];
          } else {
            vErrors.push(err31);
          }
          errors++;
        }
      } else {
        const err32 = { instancePath: instancePath + "/benchmark", schemaPath: "#/$defs/MonthlyPrice/type", keyword: "type", params: { type: "number" }, message: "must be number" };
        if (vErrors === null) {
          vErrors = [err32];
        } else {
          vErrors.push(err32);
        }
        errors++;
      }
    }
    if (data.credit !== undefined && func3.call(data, "credit")) {
      let data10 = data.credit;
      if (typeof data10 == "number" && isFinite(data10)) {
        if (data10 > 1e5 || isNaN(data10)) {
          const err33 = { instancePath: instancePath + "/credit", schemaPath: "#/$defs/MonthlyPrice/maximum", keyword: "maximum", params: { comparison: "<=", limit: 1e5 }, message: "must be <= 100000" };
          if (vErrors === null) {
            vErrors = [err33];
          } else {
            vErrors.push(err33);
          }
          errors++;
        }
        if (data10 < 0 || isNaN(data10)) {
          const err34 = { instancePath: instancePath + "/credit", schemaPath: "#/$defs/MonthlyPrice/minimum", keyword: "minimum", params: { comparison: ">=", limit: 0 }, message: "must be >= 0" };
          if (vErrors === null) {
            vErrors = [err34];
          } else {
            vErrors.push(err34);
          }
          errors++;
        }
      } else {
        const err35 = { instancePath: instancePath + "/credit", schemaPath: "#/$defs/MonthlyPrice/type", keyword: "type", params: { type: "number" }, message: "must be number" };
        if (vErrors === null) {
          vErrors = [err35];
        } else {
          vErrors.push(err35);
        }
        errors++;
      }
    }
    if (data.currentPlan !== undefined && func3.call(data, "currentPlan")) {
      let data11 = data.currentPlan;
      if (typeof data11 === "string") {
        if (data11.length > 128 && func0(data11) > 128) {
          const err36 = { instancePath: instancePath + "/currentPlan", schemaPath: "#/$defs/ObjectId/maxLength", keyword: "maxLength", params: { limit: 128 }, message: "must NOT have more than 128 characters" };
          if (vErrors === null) {
            vErrors = [err36];
          } else {
            vErrors.push(err36);
          }
          errors++;
        }
        if (data11.length < 2 && func0(data11) < 1) {
          const err37 = { instancePath: instancePath + "/currentPlan", schemaPath: "#/$defs/ObjectId/minLength", keyword: "minLength", params: { limit: 1 }, message: "must NOT have fewer than 1 characters" };
          if (vErrors === null) {
            vErrors = [err37];
          } else {
            vErrors.push(err37);
          }
          errors++;
        }
        if (!pattern0.test(data11)) {
          const err38 = { instancePath: instancePath + "/currentPlan", schemaPath: "#/$defs/ObjectId/pattern", keyword: "pattern", params: { pattern: "^(?!\\.{1,2}$)[^\\u0000-\\u001F\\u007F\\uD800-\\uDFFF\\uFFFD]+$" }, message: 'must match pattern "' + "^(?!\\.{1,2}$)[^\\u0000-\\u001F\\u007F\\uD800-\\uDFFF\\uFFFD]+$" + '"' };
          if (vErrors === null) {
            vErrors = [err38];
          } else {
            vErrors.push(err38);
          }
          errors++;
        }
      } else {
        const err39 = { instancePath: instancePath + "/currentPlan", schemaPath: "#/$defs/ObjectId/type", keyword: "type", params: { type: "string" }, message: "must be string" };
        if (vErrors === null) {
          vErrors = [err39];
        } else {
          vErrors.push(err39);
        }
        errors++;
      }
    }
    if (data.previousIncome !== undefined && func3.call(data, "previousIncome")) {
      let data12 = data.previousIncome;
      if (typeof data12 == "number" && isFinite(data12)) {
        if (data12 > 1e8 || isNaN(data12)) {
          const err40 = { instancePath: instancePath + "/previousIncome", schemaPath: "#/properties/previousIncome/maximum", keyword: "maximum", params: { comparison: "<=", limit: 1e8 }, message: "must be <= 100000000" };
          if (vErrors === null) {
            vErrors = [err40];
          } else {
            vErrors.push(err40);
          }
          errors++;
        }
        if (data12 < 0 || isNaN(data12)) {
          const err41 = { instancePath: instancePath + "/previousIncome", schemaPath: "#/properties/previousIncome/minimum", keyword: "minimum", params: { comparison: ">=", limit: 0 }, message: "must be >= 0" };
          if (vErrors === null) {
            vErrors = [err41];
          } else {
            vErrors.push(err41);
          }
          errors++;
        }
      } else {
        const err42 = { instancePath: instancePath + "/previousIncome", schemaPath: "#/properties/previousIncome/type", keyword: "type", params: { type: "number" }, message: "must be number" };
        if (vErrors === null) {
          vErrors = [err42];
        } else {
          vErrors.push(err42);
        }
        errors++;
      }
    }
    if (data.hasCatastrophicExemption !== undefined && func3.call(data, "hasCatastrophicExemption")) {
      if (typeof data.hasCatastrophicExemption !== "boolean") {
        const err43 = { instancePath: instancePath + "/hasCatastrophicExemption", schemaPath: "#/properties/hasCatastrophicExemption/type", keyword: "type", params: { type: "boolean" }, message: "must be boolean" };
        if (vErrors === null) {
          vErrors = [err43];
        } else {
          vErrors.push(err43);
        }
        errors++;
      }
    }
    if (data.coverage !== undefined && func3.call(data, "coverage")) {
      let data14 = data.coverage;
      if (typeof data14 !== "string") {
        const err44 = { instancePath: instancePath + "/coverage", schemaPath: "#/properties/coverage/type", keyword: "type", params: { type: "string" }, message: "must be string" };
        if (vErrors === null) {
          vErrors = [err44];
        } else {
          vErrors.push(err44);
        }
        errors++;
      }
      if (!(data14 === "medical" || data14 === "dental")) {
        const err45 = { instancePath: instancePath + "/coverage", schemaPath: "#/properties/coverage/enum", keyword: "enum", params: { allowedValues: schema284.properties.coverage.enum }, message: "must be equal to one of the allowed values" };
        if (vErrors === null) {
          vErrors = [err45];
        } else {
          vErrors.push(err45);
        }
        errors++;
      }
    }
    if (data.market !== undefined && func3.call(data, "market")) {
      let data15 = data.market;
      if (typeof data15 !== "string") {
        const err46 = { instancePath: instancePath + "/market", schemaPath: "#/properties/market/type", keyword: "type", params: { type: "string" }, message: "must be string" };
        if (vErrors === null) {
          vErrors = [err46];
        } else {
          vErrors.push(err46);
        }
        errors++;
      }
      if (!(data15 === "individual" || data15 === "small-group")) {
        const err47 = { instancePath: instancePath + "/market", schemaPath: "#/properties/market/enum", keyword: "enum", params: { allowedValues: schema284.properties.market.enum }, message: "must be equal to one of the allowed values" };
        if (vErrors === null) {
          vErrors = [err47];
        } else {
          vErrors.push(err47);
        }
        errors++;
      }
    }
    if (data.exchange !== undefined && func3.call(data, "exchange")) {
      let data16 = data.exchange;
      if (typeof data16 !== "string") {
        const err48 = { instancePath: instancePath + "/exchange", schemaPath: "#/properties/exchange/type", keyword: "type", params: { type: "string" }, message: "must be string" };
        if (vErrors === null) {
          vErrors = [err48];
        } else {
          vErrors.push(err48);
        }
        errors++;
      }
      if (!(data16 === "on" || data16 === "off" || data16 === "any")) {
        const err49 = { instancePath: instancePath + "/exchange", schemaPath: "#/properties/exchange/enum", keyword: "enum", params: { allowedValues: schema284.properties.exchange.enum }, message: "must be equal to one of the allowed values" };
        if (vErrors === null) {
          vErrors = [err49];
        } else {
          vErrors.push(err49);
        }
        errors++;
      }
    }
    if (data.filter !== undefined && func3.call(data, "filter")) {
      if (!validate149(data.filter, { instancePath: instancePath + "/filter", parentData: data, parentDataProperty: "filter", rootData, dynamicAnchors })) {
        vErrors = vErrors === null ? validate149.errors : append(vErrors, validate149.errors);
        errors = vErrors.length;
      }
    }
    if (data.services !== undefined && func3.call(data, "services")) {
      let data18 = data.services;
      const _errs47 = errors;
      let valid10 = true;
      const _errs48 = errors;
      if (Array.isArray(data18)) {
        if (data18.length < 21) {
          const err50 = {};
          if (vErrors === null) {
            vErrors = [err50];
          } else {
            vErrors.push(err50);
          }
          errors++;
        }
      }
      var _valid1 = _errs48 === errors;
      errors = _errs47;
      if (vErrors !== null) {
        if (_errs47) {
          vErrors.length = _errs47;
        } else {
          vErrors = null;
        }
      }
      if (!_valid1) {
        const _errs49 = errors;
        if (Array.isArray(data18)) {
          const len1 = data18.length;
          for (let i1 = 0;i1 < len1; i1++) {
            let data19 = data18[i1];
            if (typeof data19 === "string") {
              if (data19.length > 64 && func0(data19) > 64) {
                const err51 = { instancePath: instancePath + "/services/" + i1, schemaPath: "#/$defs/ServiceCode/maxLength", keyword: "maxLength", params: { limit: 64 }, message: "must NOT have more than 64 characters" };
                if (vErrors === null) {
                  vErrors = [err51];
                } else {
                  vErrors.push(err51);
                }
                errors++;
              }
              if (!pattern37.test(data19)) {
                const err52 = { instancePath: instancePath + "/services/" + i1, schemaPath: "#/$defs/ServiceCode/pattern", keyword: "pattern", params: { pattern: "^[a-z0-9][a-z0-9-]*$" }, message: 'must match pattern "' + "^[a-z0-9][a-z0-9-]*$" + '"' };
                if (vErrors === null) {
                  vErrors = [err52];
                } else {
                  vErrors.push(err52);
                }
                errors++;
              }
            } else {
              const err53 = { instancePath: instancePath + "/services/" + i1, schemaPath: "#/$defs/ServiceCode/type", keyword: "type", params: { type: "string" }, message: "must be string" };
              if (vErrors === null) {
                vErrors = [err53];
              } else {
                vErrors.push(err53);
              }
              errors++;
            }
          }
        }
        var _valid1 = _errs49 === errors;
        valid10 = _valid1;
      }
      if (!valid10) {
        const err54 = { instancePath: instancePath + "/services", schemaPath: "#/properties/services/if", keyword: "if", params: { failingKeyword: "else" }, message: 'must match "else" schema' };
        if (vErrors === null) {
          vErrors = [err54];
        } else {
          vErrors.push(err54);
        }
        errors++;
      }
      if (Array.isArray(data18)) {
        if (data18.length > 20) {
          const err55 = { instancePath: instancePath + "/services", schemaPath: "#/properties/services/maxItems", keyword: "maxItems", params: { limit: 20 }, message: "must NOT have more than 20 items" };
          if (vErrors === null) {
            vErrors = [err55];
          } else {
            vErrors.push(err55);
          }
          errors++;
        }
      } else {
        const err56 = { instancePath: instancePath + "/services", schemaPath: "#/properties/services/type", keyword: "type", params: { type: "array" }, message: "must be array" };
        if (vErrors === null) {
          vErrors = [err56];
        } else {
          vErrors.push(err56);
        }
        errors++;
      }
    }
    if (data.sort !== undefined && func3.call(data, "sort")) {
      let data20 = data.sort;
      if (typeof data20 !== "string") {
        const err57 = { instancePath: instancePath + "/sort", schemaPath: "#/properties/sort/type", keyword: "type", params: { type: "string" }, message: "must be string" };
        if (vErrors === null) {
          vErrors = [err57];
        } else {
          vErrors.push(err57);
        }
        errors++;
      }
      if (!(data20 === "netPremium" || data20 === "premium" || data20 === "yearlyCost" || data20 === "worstCase" || data20 === "deductible" || data20 === "outOfPocketLimit")) {
        const err58 = { instancePath: instancePath + "/sort", schemaPath: "#/properties/sort/enum", keyword: "enum", params: { allowedValues: schema284.properties.sort.enum }, message: "must be equal to one of the allowed values" };
        if (vErrors === null) {
          vErrors = [err58];
        } else {
          vErrors.push(err58);
        }
        errors++;
      }
    }
    if (data.offset !== undefined && func3.call(data, "offset")) {
      let data21 = data.offset;
      if (!(typeof data21 == "number" && (!(data21 % 1) && !isNaN(data21)) && isFinite(data21))) {
        const err59 = { instancePath: instancePath + "/offset", schemaPath: "#/properties/offset/type", keyword: "type", params: { type: "integer" }, message: "must be integer" };
        if (vErrors === null) {
          vErrors = [err59];
        } else {
          vErrors.push(err59);
        }
        errors++;
      }
      if (typeof data21 == "number" && isFinite(data21)) {
        if (data21 > 1e5 || isNaN(data21)) {
          const err60 = { instancePath: instancePath + "/offset", schemaPath: "#/properties/offset/maximum", keyword: "maximum", params: { comparison: "<=", limit: 1e5 }, message: "must be <= 100000" };
          if (vErrors === null) {
            vErrors = [err60];
          } else {
            vErrors.push(err60);
          }
          errors++;
        }
        if (data21 < 0 || isNaN(data21)) {
          const err61 = { instancePath: instancePath + "/offset", schemaPath: "#/properties/offset/minimum", keyword: "minimum", params: { comparison: ">=", limit: 0 }, message: "must be >= 0" };
          if (vErrors === null) {
            vErrors = [err61];
          } else {
            vErrors.push(err61);
          }
          errors++;
        }
      }
    }
    if (data.limit !== undefined && func3.call(data, "limit")) {
      let data22 = data.limit;
      if (!(typeof data22 == "number" && (!(data22 % 1) && !isNaN(data22)) && isFinite(data22))) {
        const err62 = { instancePath: instancePath + "/limit", schemaPath: "#/properties/limit/type", keyword: "type", params: { type: "integer" }, message: "must be integer" };
        if (vErrors === null) {
          vErrors = [err62];
        } else {
          vErrors.push(err62);
        }
        errors++;
      }
      if (typeof data22 == "number" && isFinite(data22)) {
        if (data22 > 200 || isNaN(data22)) {
          const err63 = { instancePath: instancePath + "/limit", schemaPath: "#/properties/limit/maximum", keyword: "maximum", params: { comparison: "<=", limit: 200 }, message: "must be <= 200" };
          if (vErrors === null) {
            vErrors = [err63];
          } else {
            vErrors.push(err63);
          }
          errors++;
        }
        if (data22 < 0 || isNaN(data22)) {
          const err64 = { instancePath: instancePath + "/limit", schemaPath: "#/properties/limit/minimum", keyword: "minimum", params: { comparison: ">=", limit: 0 }, message: "must be >= 0" };
          if (vErrors === null) {
            vErrors = [err64];
          } else {
            vErrors.push(err64);
          }
          errors++;
        }
      }
    }
    if (data.include !== undefined && func3.call(data, "include")) {
      let data23 = data.include;
      const _errs61 = errors;
      let valid14 = true;
      const _errs62 = errors;
      if (Array.isArray(data23)) {
        if (data23.length < 4) {
          const err65 = {};
          if (vErrors === null) {
            vErrors = [err65];
          } else {
            vErrors.push(err65);
          }
          errors++;
        }
      }
      var _valid2 = _errs62 === errors;
      errors = _errs61;
      if (vErrors !== null) {
        if (_errs61) {
          vErrors.length = _errs61;
        } else {
          vErrors = null;
        }
      }
      if (!_valid2) {
        const _errs63 = errors;
        if (Array.isArray(data23)) {
          const len2 = data23.length;
          for (let i2 = 0;i2 < len2; i2++) {
            let data24 = data23[i2];
            if (typeof data24 !== "string") {
              const err66 = { instancePath: instancePath + "/include/" + i2, schemaPath: "#/properties/include/else/items/type", keyword: "type", params: { type: "string" }, message: "must be string" };
              if (vErrors === null) {
                vErrors = [err66];
              } else {
                vErrors.push(err66);
              }
              errors++;
            }
            if (!(data24 === "facets" || data24 === "careYears" || data24 === "previousPlans")) {
              const err67 = { instancePath: instancePath + "/include/" + i2, schemaPath: "#/properties/include/else/items/enum", keyword: "enum", params: { allowedValues: schema284.properties.include.else.items.enum }, message: "must be equal to one of the allowed values" };
              if (vErrors === null) {
                vErrors = [err67];
              } else {
                vErrors.push(err67);
              }
              errors++;
            }
          }
        }
        var _valid2 = _errs63 === errors;
        valid14 = _valid2;
      }
      if (!valid14) {
        const err68 = { instancePath: instancePath + "/include", schemaPath: "#/properties/include/if", keyword: "if", params: { failingKeyword: "else" }, message: 'must match "else" schema' };
        if (vErrors === null) {
          vErrors = [err68];
        } else {
          vErrors.push(err68);
        }
        errors++;
      }
      if (Array.isArray(data23)) {
        if (data23.length > 3) {
          const err69 = { instancePath: instancePath + "/include", schemaPath: "#/properties/include/maxItems", keyword: "maxItems", params: { limit: 3 }, message: "must NOT have more than 3 items" };
          if (vErrors === null) {
            vErrors = [err69];
          } else {
            vErrors.push(err69);
          }
          errors++;
        }
      } else {
        const err70 = { instancePath: instancePath + "/include", schemaPath: "#/properties/include/type", keyword: "type", params: { type: "array" }, message: "must be array" };
        if (vErrors === null) {
          vErrors = [err70];
        } else {
          vErrors.push(err70);
        }
        errors++;
      }
    }
  } else {
    const err71 = { instancePath, schemaPath: "#/type", keyword: "type", params: { type: "object" }, message: "must be object" };
    if (vErrors === null) {
      vErrors = [err71];
    } else {
      vErrors.push(err71);
    }
    errors++;
  }
  validate1153.errors = vErrors;
  return errors === 0;
}
function validate1152(data, { instancePath = "", parentData, parentDataProperty, rootData = data, dynamicAnchors = {} } = {}) {
  let vErrors = null;
  let errors = 0;
  if (!validate1153(data, { instancePath, parentData, parentDataProperty, rootData, dynamicAnchors })) {
    vErrors = vErrors === null ? validate1153.errors : append(vErrors, validate1153.errors);
    errors = vErrors.length;
  }
  validate1152.errors = vErrors;
  return errors === 0;
}
var checkState = validate1184;
function validate1184(data, { instancePath = "", parentData, parentDataProperty, rootData = data, dynamicAnchors = {} } = {}) {
  let vErrors = null;
  let errors = 0;
  if (typeof data === "string") {
    if (data.length > 2 && func0(data) > 2) {
      const err0 = { instancePath, schemaPath: "components#/$defs/State/maxLength", keyword: "maxLength", params: { limit: 2 }, message: "must NOT have more than 2 characters" };
      if (vErrors === null) {
        vErrors = [err0];
      } else {
        vErrors.push(err0);
      }
      errors++;
    }
    if (!pattern22.test(data)) {
      const err1 = { instancePath, schemaPath: "components#/$defs/State/pattern", keyword: "pattern", params: { pattern: "^[A-Z]{2}$" }, message: 'must match pattern "' + "^[A-Z]{2}$" + '"' };
      if (vErrors === null) {
        vErrors = [err1];
      } else {
        vErrors.push(err1);
      }
      errors++;
    }
  } else {
    const err2 = { instancePath, schemaPath: "components#/$defs/State/type", keyword: "type", params: { type: "string" }, message: "must be string" };
    if (vErrors === null) {
      vErrors = [err2];
    } else {
      vErrors.push(err2);
    }
    errors++;
  }
  validate1184.errors = vErrors;
  return errors === 0;
}
var checkWords = validate1186;
function validate1186(data, { instancePath = "", parentData, parentDataProperty, rootData = data, dynamicAnchors = {} } = {}) {
  let vErrors = null;
  let errors = 0;
  if (typeof data === "string") {
    if (data.length > 256 && func0(data) > 256) {
      const err0 = { instancePath, schemaPath: "components#/$defs/Words/maxLength", keyword: "maxLength", params: { limit: 256 }, message: "must NOT have more than 256 characters" };
      if (vErrors === null) {
        vErrors = [err0];
      } else {
        vErrors.push(err0);
      }
      errors++;
    }
    if (data.length < 2 && func0(data) < 1) {
      const err1 = { instancePath, schemaPath: "components#/$defs/Words/minLength", keyword: "minLength", params: { limit: 1 }, message: "must NOT have fewer than 1 characters" };
      if (vErrors === null) {
        vErrors = [err1];
      } else {
        vErrors.push(err1);
      }
      errors++;
    }
    if (!pattern5.test(data)) {
      const err2 = { instancePath, schemaPath: "components#/$defs/Words/pattern", keyword: "pattern", params: { pattern: "^[^\\u0000-\\u001F\\u007F\\uD800-\\uDFFF]+$" }, message: 'must match pattern "' + "^[^\\u0000-\\u001F\\u007F\\uD800-\\uDFFF]+$" + '"' };
      if (vErrors === null) {
        vErrors = [err2];
      } else {
        vErrors.push(err2);
      }
      errors++;
    }
  } else {
    const err3 = { instancePath, schemaPath: "components#/$defs/Words/type", keyword: "type", params: { type: "string" }, message: "must be string" };
    if (vErrors === null) {
      vErrors = [err3];
    } else {
      vErrors.push(err3);
    }
    errors++;
  }
  validate1186.errors = vErrors;
  return errors === 0;
}
var patternWords = { "^(?!\\.{1,2}$)[^\\u0000-\\u001F\\u007F\\uD800-\\uDFFF\\uFFFD]+$": "must not contain control characters, unpaired surrogates or U+FFFD, and must not be . or ..", "^[A-Za-z0-9._~-]{1,2048}$": "must be 1 to 2048 letters, digits or . _ ~ -", "^(?:[ -$&-~]|%(?:[2-6][0-9A-Fa-f]|7[0-9A-Ea-e]|[Cc]2%[ABab][0-9A-Fa-f]|(?:[Cc][3-9A-Fa-f]|[Dd][0-9A-Fa-f])%[89ABab][0-9A-Fa-f]|[Ee](?:0%[ABab][0-9A-Fa-f]|[Dd]%[89][0-9A-Fa-f]|[1-9A-CEFa-cef]%[89ABab][0-9A-Fa-f])%[89ABab][0-9A-Fa-f]|[Ff](?:0%[9ABab][0-9A-Fa-f]|[1-3]%[89ABab][0-9A-Fa-f]|4%8[0-9A-Fa-f])(?:%[89ABab][0-9A-Fa-f]){2})){0,500}$": "must be at most 500 characters, with % and non-ASCII characters percent-encoded as UTF-8", '^(?:\\*|(?:(?:W/)?"[\\x21\\x23-\\x7e\\x80-\\xff]*"[ \\t]*)?(?:,[ \\t]*(?:(?:W/)?"[\\x21\\x23-\\x7e\\x80-\\xff]*"[ \\t]*)?)*)$': "must be * or a list of entity tags in double quotes", "^[^\\u0000-\\u001F\\u007F\\uD800-\\uDFFF]+$": "must not contain control characters or unpaired surrogates", "^[^\\u0000-\\u001F\\u007F\\uD800-\\uDFFF]*$": "must not contain control characters or unpaired surrogates", "^[0-9]{1,5}$": "must be one to five digits", "^[0-9]{5}$": "must be five digits", "^(0|1[5-9]|[2-5][0-9]|6[0-4])$": "must be 0 or an age from 15 to 64", "^[A-Z]{2}$": "must be two capital letters", "^[A-Za-z][A-Za-z0-9_-]*$": "must start with a letter and contain only letters, digits, _ and -", "^https?://[^\\u0000-\\u0020\\u007F\\uD800-\\uDFFF]+$": "must be a URL that starts with http:// or https://", "^[^\\uD800-\\uDFFF]*$": "must not contain unpaired surrogates", "^[a-z0-9][a-z0-9-]*$": "must contain only lowercase letters, digits, and hyphens", "^(?!0000)(?:[0-9]{4}-(?:(?:0[13578]|1[02])-(?:0[1-9]|[12][0-9]|3[01])|(?:0[469]|11)-(?:0[1-9]|[12][0-9]|30)|02-(?:0[1-9]|1[0-9]|2[0-8]))|(?:[0-9]{2}(?:0[48]|[2468][048]|[13579][26])|(?:[02468][048]|[13579][26])00)-02-29)$": "must be a valid date in the form yyyy-MM-dd", "^(?:/(?:[^~/]|~[01])*)*$": "must be a JSON Pointer (RFC 6901), which is empty or starts with /", "^[0-9]{1,16}$": "must be 1 to 16 digits", "^[0-9a-f]{32}$": "must be 32 lowercase hexadecimal digits", "^[A-Za-z][A-Za-z0-9_-]*:[^\\uD800-\\uDFFF]+$": "must have the form NAME:VALUE" };
var checkCounty2 = /* @__PURE__ */ listFaults(checkCounty, patternWords);
var checkFindPlacesQueryLimit2 = /* @__PURE__ */ listFaults(checkFindPlacesQueryLimit, patternWords);
var checkGetMarketPathPlanYear2 = /* @__PURE__ */ listFaults(checkGetMarketPathPlanYear, patternWords);
var checkGroupQuoteRequest2 = /* @__PURE__ */ listFaults(checkGroupQuoteRequest, patternWords);
var checkListPositionsQueryAge2 = /* @__PURE__ */ listFaults(checkListPositionsQueryAge, patternWords);
var checkListPositionsQueryExchange2 = /* @__PURE__ */ listFaults(checkListPositionsQueryExchange, patternWords);
var checkListPositionsQueryMarket2 = /* @__PURE__ */ listFaults(checkListPositionsQueryMarket, patternWords);
var checkListPositionsQueryQuarter2 = /* @__PURE__ */ listFaults(checkListPositionsQueryQuarter, patternWords);
var checkOrg2 = /* @__PURE__ */ listFaults(checkOrg, patternWords);
var checkPosition2 = /* @__PURE__ */ listFaults(checkPosition, patternWords);
var checkQuoteRequest2 = /* @__PURE__ */ listFaults(checkQuoteRequest, patternWords);
var checkState2 = /* @__PURE__ */ listFaults(checkState, patternWords);
var checkWords2 = /* @__PURE__ */ listFaults(checkWords, patternWords);

// ../../src/routes/generated/inputs.ts
var createQuoteInput = {
  parameters: [
    { in: "header", name: "change-token", required: false, scalar: "string", list: false, fallback: undefined, check: checkPosition2 }
  ],
  requestBody: { content: { "application/json": checkQuoteRequest2 }, maxBytes: 393216, bulk: "POST /v1/imports" }
};
var createGroupQuoteInput = {
  parameters: [
    { in: "header", name: "change-token", required: false, scalar: "string", list: false, fallback: undefined, check: checkPosition2 }
  ],
  requestBody: { content: { "application/json": checkGroupQuoteRequest2 }, maxBytes: 2097152, bulk: "POST /v1/imports" }
};
var findPlacesInput = {
  parameters: [
    { in: "query", name: "q", required: true, scalar: "string", list: false, fallback: undefined, check: checkWords2 },
    { in: "query", name: "limit", required: false, scalar: "integer", list: false, fallback: 10, check: checkFindPlacesQueryLimit2 },
    { in: "header", name: "change-token", required: false, scalar: "string", list: false, fallback: undefined, check: checkPosition2 }
  ]
};
var listPositionsInput = {
  parameters: [
    { in: "path", name: "state", required: true, scalar: "string", list: false, fallback: undefined, check: checkState2 },
    { in: "path", name: "planYear", required: true, scalar: "integer", list: false, fallback: undefined, check: checkGetMarketPathPlanYear2 },
    { in: "query", name: "age", required: false, scalar: "integer", list: false, fallback: 40, check: checkListPositionsQueryAge2 },
    { in: "query", name: "market", required: false, scalar: "string", list: false, fallback: "individual", check: checkListPositionsQueryMarket2 },
    { in: "query", name: "quarter", required: false, scalar: "integer", list: false, fallback: undefined, check: checkListPositionsQueryQuarter2 },
    { in: "query", name: "exchange", required: false, scalar: "string", list: false, fallback: "on", check: checkListPositionsQueryExchange2 },
    { in: "query", name: "metalLevel", required: false, scalar: "string", list: false, fallback: undefined, check: checkWords2 },
    { in: "query", name: "county", required: false, scalar: "string", list: false, fallback: undefined, check: checkCounty2 },
    { in: "query", name: "org", required: false, scalar: "string", list: false, fallback: undefined, check: checkOrg2 },
    { in: "header", name: "change-token", required: false, scalar: "string", list: false, fallback: undefined, check: checkPosition2 }
  ]
};

// ../../src/routes/read-header.ts
var maxHeaderLength = 4096;
function readHeader(headers, name, maxLength = maxHeaderLength) {
  const value = headers.get(name);
  if (value === null || value.length <= maxLength)
    return value;
  throw new HttpProblemError("malformed-parameter", {
    detail: "A header is too long.",
    errors: [{ pointer: name, detail: `must have at most ${maxLength} characters` }]
  });
}

// ../../src/routes/parameters.ts
var memberByPlace = { path: "params", query: "query", header: "headers" };
function readParameters(call, declared, path, { url, headers }) {
  const read = {
    params: {},
    query: {},
    headers: {}
  };
  const faults = [];
  const mark = url.indexOf("?");
  const queryTexts = mark === -1 ? noTexts : splitQuery(url.slice(mark + 1), faults);
  const unknown = unknownNames(declared, queryTexts);
  for (const name of unknown)
    faults.push(unknownFault(declared, name));
  for (const parameter of declared) {
    const { in: place, name } = parameter;
    let value;
    if (place === "query") {
      const texts = queryTexts.get(name) ?? [];
      const found = [];
      value = readTexts(parameter, texts, found);
      const advice = found.length > 0 ? adviceOn2(parameter, texts, url) : "";
      for (const { pointer, detail } of found)
        faults.push({ pointer, detail: `${detail}${advice}` });
    } else if (place === "header") {
      value = readTexts(parameter, splitHeader(parameter, readHeader(headers, name)), faults);
    } else {
      value = readPath(parameter, path[name], faults);
    }
    if (value !== undefined)
      read[memberByPlace[place]][name] = value;
  }
  if (faults.length > 0) {
    const detail = unknown.length > 0 ? knownNames(declared) : "Fix the parameters listed in `errors`.";
    throw new HttpProblemError("malformed-parameter", { detail, errors: faults });
  }
  call.params = read.params;
  call.query = read.query;
  call.headers = read.headers;
}
var noTexts = new Map;
var maxQueryFaults = 20;
function unknownNames(declared, given) {
  if (given.size === 0)
    return [];
  const known = new Set(declared.flatMap(({ in: place, name }) => place === "query" ? [name] : []));
  return [...given.keys()].filter((name) => !known.has(name)).slice(0, maxQueryFaults);
}
function adviceOn2({ name, list }, texts, url) {
  if (list && texts.some((text) => text.includes(",")))
    return `; write several values as ${name}=…&${name}=…`;
  const hasSpace = url.includes("+") && texts.some((text) => text.includes(" "));
  return hasSpace ? "; a + in a URL means a space, so write it as %2B" : "";
}
function unknownFault(declared, name) {
  const lower = name.toLowerCase().replace(/\[[0-9]*\]$/, "");
  const meant = declared.find((known) => known.in === "query" && known.name.toLowerCase() === lower);
  const hint = meant === undefined ? "" : `; did you mean ${meant.name}?`;
  return { pointer: name, detail: `is not a query parameter of this operation${hint}` };
}
function knownNames(declared) {
  const names = declared.flatMap(({ in: place, name }) => place === "query" ? [name] : []);
  if (names.length === 0)
    return "This operation takes no query parameters.";
  return `Fix the parameters listed in \`errors\`. This operation takes the query parameters ${names.join(", ")}.`;
}
function readPath(parameter, text, faults) {
  if (typeof text === "string" && !text.includes("�"))
    return readText(parameter, text, faults);
  faults.push({ pointer: parameter.name, detail: "must be percent-encoded UTF-8 (RFC 3986 §2.1)" });
  return;
}
function splitHeader({ list }, text) {
  if (text === null)
    return [];
  return list ? text.split(",").map((item) => item.trim()) : [text];
}
function readTexts(parameter, texts, faults) {
  const { name, required, list, fallback } = parameter;
  const [first, second] = texts;
  if (first === undefined) {
    if (required)
      faults.push({ pointer: name, detail: "is required" });
    return fallback;
  }
  if (list) {
    const items = parameter.scalar === "string" ? texts : texts.flatMap((text) => text.split(","));
    const values = items.map((text) => coerce(parameter.scalar, text));
    return checked(parameter, values, faults);
  }
  if (second === undefined)
    return readText(parameter, first, faults);
  faults.push({ pointer: name, detail: "must be given only once" });
  return;
}
function readText(parameter, text, faults) {
  return checked(parameter, coerce(parameter.scalar, text), faults);
}
function checked({ name, check }, value, faults) {
  for (const { pointer, detail } of check(value))
    faults.push({ pointer: `${name}${pointer}`, detail });
  return value;
}
var integerGrammar = /^-?(?:0|[1-9][0-9]*)$/;
var numberGrammar = /^-?(?:0|[1-9][0-9]*)(?:\.[0-9]+)?(?:[eE][+-]?[0-9]+)?$/;
function coerce(scalar, text) {
  switch (scalar) {
    case "string":
      return text;
    case "boolean":
      return text === "true" || text === "false" ? text === "true" : text;
    case "integer":
      return integerGrammar.test(text) && Number.isSafeInteger(Number(text)) ? Number(text) : text;
    case "number":
      return numberGrammar.test(text) && Number.isFinite(Number(text)) ? Number(text) : text;
  }
}
function splitQuery(query, faults) {
  const found = new Map;
  for (const pair of query.split("&")) {
    if (pair === "")
      continue;
    const equals = pair.indexOf("=");
    const name = decode((equals === -1 ? pair : pair.slice(0, equals)).replaceAll("+", "%20"));
    const value = equals === -1 ? "" : decode(pair.slice(equals + 1).replaceAll("+", "%20"));
    if (name === undefined || value === undefined) {
      if (faults.length < maxQueryFaults)
        faults.push({ pointer: name ?? "", detail: "must be percent-encoded UTF-8 (RFC 3986 §2.1)" });
      continue;
    }
    const values = found.get(name);
    if (values === undefined)
      found.set(name, [value]);
    else
      values.push(value);
  }
  return found;
}
function decode(text) {
  if (!text.includes("%"))
    return text;
  try {
    const decoded = decodeURIComponent(text);
    return decoded.includes("�") ? undefined : decoded;
  } catch {
    return;
  }
}

// ../../src/published/operations.ts
async function createQuote(markets, body) {
  return await quoteHousehold(markets, requireOrg(markets, readBody(createQuoteInput, body)));
}
async function createGroupQuote(markets, body) {
  return await quoteGroup(markets, requireOrg(markets, readBody(createGroupQuoteInput, body)));
}
async function listPositions(markets, path, query) {
  return await rankPlans(markets, requireOrg(markets, readQuery(listPositionsInput, query, path)));
}
async function findPlaces(markets, query) {
  return await searchPlaces(markets, readQuery(findPlacesInput, query), async (counties) => {
    const found = await Promise.all(counties.map(async (county) => [county, await markets.years(county)]));
    return new Map(found.filter(([, years]) => years.length > 0));
  });
}
function toProblem(error) {
  const answer = error instanceof Failure ? answerToFailure(error) : error instanceof HttpProblemError ? error.answer : undefined;
  if (answer === undefined)
    throw error;
  return answer.body;
}
function readBody({ requestBody }, bytes) {
  const { content, maxBytes, bulk } = requestBody;
  if (bytes.length > maxBytes)
    throw tooLarge(maxBytes);
  const verdict = judgeBody(bytes, content["application/json"], toBulkHint(bulk));
  if (!("value" in verdict))
    throw toRefusalProblem(verdict);
  return verdict.value;
}
function readQuery({ parameters }, query, path = {}) {
  const read = { params: {}, query: {}, headers: {} };
  readParameters(read, parameters, path, { url: `?${query}`, headers: new Headers });
  return { ...read.params, ...read.query };
}
function requireOrg({ folder }, request) {
  if ((request.org ?? folder.manifest.org) !== folder.manifest.org)
    throw foreignOrg();
  return request;
}

// ../../src/published/read-source.ts
var fileSystem = "node:fs/promises";
function readFrom(source) {
  const folder = String(source).replace(/\/(index\.html|planbase\.json)?$/, "");
  const page = globalThis.location?.href;
  if (page !== undefined || /^https?:\/\//i.test(folder)) {
    const url = new URL(source, page);
    url.pathname = url.pathname.replace(/\/(index\.html|planbase\.json)$|\/?$/, "/");
    return readFromHost(url);
  }
  return async (path) => {
    const { readFile } = await import(fileSystem);
    return await readFile(folder.startsWith("file:") ? new URL(`${folder}/${path}`) : `${folder}/${path}`);
  };
}

// index.ts
async function openMarkets(source) {
  const markets = new PublishedMarkets(await openFolder(readFrom(source)).catch(throwProblem));
  return {
    date: markets.folder.manifest.date,
    quote: (request) => toAnswer(createQuote(markets, toBody(request))),
    groupQuote: (request) => toAnswer(createGroupQuote(markets, toBody(request))),
    positions({ state = "", planYear = "", ...query }) {
      return toAnswer(listPositions(markets, { state: String(state), planYear: String(planYear) }, toQuery(query)));
    },
    places: (request) => toAnswer(findPlaces(markets, toQuery(request)))
  };
}
var encoder = new TextEncoder;
var toBody = (request) => encoder.encode(JSON.stringify(request));
function toQuery(request) {
  const given = Object.entries(typeof request === "string" ? { q: request } : { ...request }).filter(([, value]) => value !== undefined);
  return String(new URLSearchParams(given.map(([name, value]) => [name, String(value)])));
}
function toAnswer(work) {
  return work.then((answer) => JSON.parse(JSON.stringify(answer)), throwProblem);
}
function throwProblem(cause) {
  const problem = structuredClone(toProblem(cause));
  const [first] = problem.errors ?? [];
  const fault = first === undefined || first.detail === problem.detail ? "" : ` ${first.pointer} ${first.detail}.`;
  throw Object.assign(new Error(`${problem.detail}${fault}`), problem);
}
export {
  openMarkets
};
