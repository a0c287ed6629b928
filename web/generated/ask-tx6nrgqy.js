import{Di,Ni,Oi,Pr,mt}from"./main-z89mtqdx.js";export{Pr as askWorker,Ni as notLoaded,mt as saveFile,Di as startWorker,Oi as toRequest};
